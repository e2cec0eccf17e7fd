/**
 * Ansible's variables: their precedence, lazy templating, facts and magic variables. Knows nothing of how playbooks and
 * roles are structured.
 *
 * <p>{@code VariableStack} has the precedence, and {@code HostScope} the lazy templating. {@code ScopeValues} keeps a
 * value until something that it has read changes, so a plugin that reads anything but variables must call
 * {@code Evaluation.markImpure}.
 */
@NullMarked
package dev.rappel.ansible.vars;

import org.jspecify.annotations.NullMarked;
