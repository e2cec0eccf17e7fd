/**
 * Lab hosts: containers that boot systemd as PID 1 and run sshd, with their image and network.
 *
 * <p>Must not depend on etcd.
 */
@NullMarked
package dev.rappel.lab.host;

import org.jspecify.annotations.NullMarked;
