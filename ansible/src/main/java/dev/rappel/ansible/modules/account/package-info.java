/** What only Ansible's language needs of {@code dev.rappel.modules.account}. */
@NullMarked
package dev.rappel.ansible.modules.account;

import org.jspecify.annotations.NullMarked;
