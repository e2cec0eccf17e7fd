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
 * <p>Must not depend on playbooks, plans, inventories or specific modules.
 */
@NullMarked
package dev.rappel.engine.ssh;

import org.jspecify.annotations.NullMarked;
