/** What only Ansible's language needs of {@code dev.rappel.modules.control}. */
@NullMarked
package dev.rappel.ansible.modules.control;

import org.jspecify.annotations.NullMarked;
