package dev.rappel.engine.value;

import dev.rappel.engine.text.SourceSpan;

/**
 * Maps a range of an embedded expression or template to its location in the file. Offsets are
 * UTF-16 indices into the embedded text; {@code to} is exclusive.
 */
@FunctionalInterface
public interface EmbeddedPosition {
    SourceSpan span(int from, int to);

    /** Returns the mapping for text that appears verbatim in its file. */
    static EmbeddedPosition verbatim(SourceSpan whole) {
        return whole::part;
    }

    /** Returns the mapping for a scalar, accounting for quotes, escapes and folded lines. */
    static EmbeddedPosition of(YamlNode.Scalar scalar) {
        return (from, to) -> ScalarPositions.within(scalar, from, to);
    }
}
