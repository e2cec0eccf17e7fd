/**
 * Debian's Patroni and PostgreSQL on a lab's hosts, and a client that counts acknowledged rows.
 *
 * <p>Knows etcd only by its client URLs.
 */
@NullMarked
package dev.rappel.lab.patroni;

import org.jspecify.annotations.NullMarked;
