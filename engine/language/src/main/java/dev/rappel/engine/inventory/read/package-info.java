/**
 * Reads Ansible's inventory formats (INI, YAML, JSON, scripts, directories and comma-separated lists) into the same
 * hosts, groups and variables as Ansible. Where Ansible would guess, it reports a diagnostic instead. Must not depend
 * on host patterns or connections.
 */
@NullMarked
package dev.rappel.engine.inventory.read;

import org.jspecify.annotations.NullMarked;
