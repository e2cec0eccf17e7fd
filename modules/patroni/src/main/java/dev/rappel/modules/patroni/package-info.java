/**
 * Keeps a Patroni cluster available while its hosts are changed.
 *
 * <p>Of the etcd modules, it uses only the rules for clients.
 */
@NullMarked
package dev.rappel.modules.patroni;

import org.jspecify.annotations.NullMarked;
