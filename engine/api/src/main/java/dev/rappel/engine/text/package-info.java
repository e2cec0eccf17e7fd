/**
 * Source text with positions, diagnostics about it, failures, and helpers that format text.
 *
 * <p>{@link dev.rappel.engine.text.Diagnostic} reports a problem at a {@link dev.rappel.engine.text.SourceSpan}. {@link
 * dev.rappel.engine.text.Failure}, the project's only checked exception, reports any other problem; it is here because
 * plug-ins import it from this package. {@link dev.rappel.engine.text.SecretAssignments} recognizes text such as {@code
 * password=x}, so that a source snippet can hide the value.
 *
 * <p>This is the lowest layer and depends on no other package. It must not refer to YAML, inventories, playbooks, hosts
 * or terminals.
 */
@NullMarked
package dev.rappel.engine.text;

import org.jspecify.annotations.NullMarked;
