package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;

/**
 * Maps offsets in a string to positions in its source file. The two can differ because of unquoting or unescaping.
 */
@FunctionalInterface
public interface TextPositions {
    /** Returns the span from {@code from} (inclusive) to {@code to} (exclusive). */
    SourceSpan at(int from, int to);

    /** Returns the mapping for a string that appears verbatim in its file. */
    static TextPositions of(SourceSpan span) {
        return span::part;
    }

    /** Returns the mapping for a string that makes up an entire source, such as a command-line argument. */
    static TextPositions of(SourceText source) {
        return source::span;
    }

    /** Returns a mapping of every range to the whole span, for when exact positions are unknown. */
    static TextPositions whole(SourceSpan span) {
        return (_, _) -> span;
    }
}
