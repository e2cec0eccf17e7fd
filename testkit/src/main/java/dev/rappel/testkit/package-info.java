/**
 * Test support for modules and service guards, in plug-ins and in Rappel itself: hosts in memory, this machine as a
 * host, and drivers for one module or a whole playbook. It is not part of an installation.
 */
@NullMarked
package dev.rappel.testkit;

import org.jspecify.annotations.NullMarked;
