/** Runs scripts in a remote shell, with or without sudo, and kills their processes. */
@NullMarked
package dev.rappel.engine.ssh.shell;

import org.jspecify.annotations.NullMarked;
