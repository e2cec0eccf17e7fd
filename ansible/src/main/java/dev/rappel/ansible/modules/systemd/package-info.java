/** What only Ansible's language needs of {@code dev.rappel.modules.systemd}. */
@NullMarked
package dev.rappel.ansible.modules.systemd;

import org.jspecify.annotations.NullMarked;
