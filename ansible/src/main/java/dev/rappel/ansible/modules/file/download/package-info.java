/** What only Ansible's language needs of {@code dev.rappel.modules.file.download}. */
@NullMarked
package dev.rappel.ansible.modules.file.download;

import org.jspecify.annotations.NullMarked;
