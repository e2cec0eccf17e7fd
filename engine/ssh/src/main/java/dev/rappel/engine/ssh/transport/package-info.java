/** Opens an authenticated SSH connection, directly or through jump hosts and proxies, and explains failures. */
@NullMarked
package dev.rappel.engine.ssh.transport;

import org.jspecify.annotations.NullMarked;
