/** What only Ansible's language needs of {@code dev.rappel.modules.command}. */
@NullMarked
package dev.rappel.ansible.modules.command;

import org.jspecify.annotations.NullMarked;
