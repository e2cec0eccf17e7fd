/**
 * Has ansible-core execute a task whose module or argument Rappel does not implement, over Rappel's own connection.
 * Knows nothing of the task's YAML and keywords.
 *
 * <p>{@code FallbackModule} is the module of such a task. {@code TaskExecution} serves Ansible's connection plugin from
 * {@code HostAccess}.
 */
@NullMarked
package dev.rappel.ansible.fallback;

import org.jspecify.annotations.NullMarked;
