/**
 * Reads Ansible's language for the engine.
 *
 * <p>Must not contact hosts, or depend on any task module.
 */
@NullMarked
package dev.rappel.ansible;

import org.jspecify.annotations.NullMarked;
