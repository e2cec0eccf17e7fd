/** What only Ansible's language needs of {@code dev.rappel.modules.packages}. */
@NullMarked
package dev.rappel.ansible.modules.packages;

import org.jspecify.annotations.NullMarked;
