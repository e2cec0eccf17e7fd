/**
 * Runs local commands with a timeout and reports their progress.
 *
 * <p>Must not depend on Docker, etcd or hosts.
 */
@NullMarked
package dev.rappel.lab.process;

import org.jspecify.annotations.NullMarked;
