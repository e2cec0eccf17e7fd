/**
 * Reads a member's certificates, keys and CAs as etcd does, and finds their faults.
 *
 * <p>Callers say where the files are, and decide how severe a fault is. Files that only Rappel or a client reads go
 * through the more tolerant {@code PemReader}.
 */
@NullMarked
package dev.rappel.modules.etcd.format.tls;

import org.jspecify.annotations.NullMarked;
