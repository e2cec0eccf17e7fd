/** What only Ansible's language needs of {@code dev.rappel.modules.file.archive}. */
@NullMarked
package dev.rappel.ansible.modules.file.archive;

import org.jspecify.annotations.NullMarked;
