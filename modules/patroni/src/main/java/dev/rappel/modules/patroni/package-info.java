/**
 * Keeps a Patroni cluster available while its hosts are changed.
 *
 * <p>Must not depend on the etcd modules.
 */
@NullMarked
package dev.rappel.modules.patroni;

import org.jspecify.annotations.NullMarked;
