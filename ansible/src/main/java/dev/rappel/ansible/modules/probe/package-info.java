/** What only Ansible's language needs of {@code dev.rappel.modules.probe}. */
@NullMarked
package dev.rappel.ansible.modules.probe;

import org.jspecify.annotations.NullMarked;
