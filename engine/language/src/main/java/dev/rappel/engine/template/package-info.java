/**
 * Mustache templates, such as {@code {{version}}}.
 *
 * <p>Unlike in standard Mustache, an undeclared name is a load-time error and nothing is
 * HTML-escaped. A {@link dev.rappel.engine.template.Template} yields <em>unknown</em> when it needs
 * a value that is not yet available, and its result is secret if any input is.
 *
 * <p>The Mustache library is not exposed outside this package. Must not depend on expressions,
 * playbooks, modules or hosts.
 */
@NullMarked
package dev.rappel.engine.template;

import org.jspecify.annotations.NullMarked;
