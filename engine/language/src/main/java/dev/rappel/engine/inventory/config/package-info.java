/** Reads {@code ansible.cfg} and Ansible's environment variables. Must not depend on hosts or groups. */
@NullMarked
package dev.rappel.engine.inventory.config;

import org.jspecify.annotations.NullMarked;
