/**
 * Reads Ansible's language for the engine.
 *
 * <p>This module implements the engine's {@code AnsibleFrontEnd}, {@code InventoryTemplates} and {@code VaultCipher}.
 * The engine sees the language only through {@code Expression}, {@code TaskScope} and {@code ResultFormat}. A module
 * with Ansible's semantics is an ordinary {@code Module} with its own argument record, registered as an
 * {@code AnsibleModule}; it shares its planner and scripts with the native one.
 *
 * <p>Must not contact hosts, or depend on any task module.
 */
@NullMarked
package dev.rappel.ansible;

import org.jspecify.annotations.NullMarked;
