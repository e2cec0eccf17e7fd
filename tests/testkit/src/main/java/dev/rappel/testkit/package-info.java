/**
 * Test support for modules and service guards, in plug-ins and in Rappel itself: hosts in memory, this machine as a
 * host, and drivers for one module or a whole playbook. It is not part of an installation.
 *
 * <p>With the testkit on the class path, a local run locks that home instead of the machine, and keeps its backups
 * there ({@code TestLockDirectory}). A module's polling wait uses {@code Countdown} on the host's clock, which is
 * virtual in {@code MemoryHost} and {@code VirtualTimeHost}.
 */
@NullMarked
package dev.rappel.testkit;

import org.jspecify.annotations.NullMarked;
