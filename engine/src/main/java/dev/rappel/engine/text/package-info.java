/**
 * Source text with positions, and diagnostics about it.
 *
 * <p>Contains {@link dev.rappel.engine.text.SourceText} and {@link
 * dev.rappel.engine.text.SourceSpan}, {@link dev.rappel.engine.text.Diagnostic} with its printers,
 * did-you-mean suggestions, and the project's only checked exception, {@link
 * dev.rappel.engine.text.Failure}.
 *
 * <p>This is the lowest layer and depends on no other package. It must not refer to YAML,
 * inventories, playbooks, hosts or terminals.
 */
@NullMarked
package dev.rappel.engine.text;

import org.jspecify.annotations.NullMarked;
