/** What only Ansible's language needs of {@code dev.rappel.modules.host}. */
@NullMarked
package dev.rappel.ansible.modules.host;

import org.jspecify.annotations.NullMarked;
