/**
 * The small languages that inventories, playbooks and modules borrow from other tools: shell words, globs, and Python's
 * regular expressions and output formats. Each has one implementation, here.
 *
 * <p>These classes are pure functions of text. Their callers turn problems into diagnostics.
 */
@NullMarked
package dev.rappel.engine.text.syntax;

import org.jspecify.annotations.NullMarked;
