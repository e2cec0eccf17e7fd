/** Gathers facts with Ansible's names and values. One script reads the host; everything else is a pure function. */
@NullMarked
package dev.rappel.ansible.modules.setup;

import org.jspecify.annotations.NullMarked;
