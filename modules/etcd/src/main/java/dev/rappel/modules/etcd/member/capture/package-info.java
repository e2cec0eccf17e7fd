/**
 * Reads what is needed to build a copy of a cluster: each member's files and addresses, and a snapshot.
 *
 * <p>Nothing here writes to a host, and no private key is read from one for copying. The format in which the result is
 * stored is left to the caller.
 */
@NullMarked
package dev.rappel.modules.etcd.member.capture;

import org.jspecify.annotations.NullMarked;
