/**
 * Loads playbook files, resolves includes, and builds the model while running the checks.
 *
 * <p>{@code EnabledGuardsReader} evaluates {@code rappel_guards} when a playbook is read, and stores each host's guard
 * files in the {@code Play}. Plans, runs and rollbacks get a host's guards only from {@code CallResolver.guards}.
 */
@NullMarked
package dev.rappel.engine.playbook.read;

import org.jspecify.annotations.NullMarked;
