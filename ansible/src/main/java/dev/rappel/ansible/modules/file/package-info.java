/** What only Ansible's language needs of {@code dev.rappel.modules.file.ansible}. */
@NullMarked
package dev.rappel.ansible.modules.file;

import org.jspecify.annotations.NullMarked;
