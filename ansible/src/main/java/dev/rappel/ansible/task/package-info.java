/**
 * Compiles one Ansible task, with the keywords that it inherits, into the engine's task. Knows nothing of includes and
 * roles.
 *
 * <p>Anything unsupported becomes a task that fails where it is reached ({@code Refusal}).
 */
@NullMarked
package dev.rappel.ansible.task;

import org.jspecify.annotations.NullMarked;
