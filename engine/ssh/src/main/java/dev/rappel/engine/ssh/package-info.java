/**
 * SSH connections to hosts: authentication, host key verification and remote shells. A local connection runs the
 * same shells as child processes.
 *
 * <p>This package follows the user's OpenSSH configuration, as reported by {@code ssh -G}, and
 * implements the protocol with SSHJ, whose types it never exposes. A failed connection is reported
 * as one {@link dev.rappel.engine.text.Failure} that names the host, address, port, user and keys,
 * and suggests a fix.
 *
 * <p>One SSHJ class, {@code net.schmizz.sshj.transport.Reader}, is replaced to reduce memory use
 * with many hosts.
 *
 * <p>Each host has one connection. The key exchange is curve25519-sha256, which costs the client a sixth of the CPU
 * time of OpenSSH's default. Conscrypt computes it natively where it can, and otherwise the JDK does. Hosts that match
 * the same patterns of the SSH configuration share the output of {@code ssh -G}, once two of them have had the same.
 *
 * <p>Must not depend on playbooks, plans, inventories or specific modules.
 */
@NullMarked
package dev.rappel.engine.ssh;

import org.jspecify.annotations.NullMarked;
