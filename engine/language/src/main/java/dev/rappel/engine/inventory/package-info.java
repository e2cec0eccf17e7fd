/**
 * Hosts, groups and their variables, with Ansible's precedence.
 *
 * <p>Must not depend on its subpackages, or on playbooks, modules or SSH. Templates in variables are kept as plain
 * strings.
 */
@NullMarked
package dev.rappel.engine.inventory;

import org.jspecify.annotations.NullMarked;
