/**
 * Hosts, groups and their variables, and the patterns that select hosts.
 *
 * <p>{@link dev.rappel.engine.inventory.InventoryReader} reads Ansible's inventory formats (INI,
 * YAML, JSON, directories, comma-separated lists, {@code group_vars/} and {@code host_vars/}) and
 * yields the same hosts, groups and variables as Ansible. Where Ansible would guess and might
 * target the wrong hosts, this package reports a diagnostic instead.
 *
 * <p>This package must not depend on playbooks, templates, modules or SSH. Templates in variables
 * are kept as plain strings.
 */
@NullMarked
package dev.rappel.engine.inventory;

import org.jspecify.annotations.NullMarked;
