/** The settings for one connection, from the inventory and the user's OpenSSH configuration. */
@NullMarked
package dev.rappel.engine.ssh.config;

import org.jspecify.annotations.NullMarked;
