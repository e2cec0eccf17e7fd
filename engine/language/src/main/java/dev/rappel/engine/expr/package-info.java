/**
 * CEL expressions, as used by {@code when}, {@code until}, {@code assert} and {@code order}.
 *
 * <p>An {@link dev.rappel.engine.expr.Expression} is checked against the declared variables and
 * types at load time, so a typo in a guard is an error rather than {@code false}. Evaluation has no
 * side effects, takes bounded time, and yields <em>unknown</em> when the result depends on a value
 * that is not yet available.
 *
 * <p>No type, message or exception of the CEL library leaves this package. Must not depend on
 * playbooks, modules or hosts.
 */
@NullMarked
package dev.rappel.engine.expr;

import org.jspecify.annotations.NullMarked;
