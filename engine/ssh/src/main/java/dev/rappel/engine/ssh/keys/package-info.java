/** Key material and algorithms: private keys, the agent, certificates, known hosts and revocation lists. */
@NullMarked
package dev.rappel.engine.ssh.keys;

import org.jspecify.annotations.NullMarked;
