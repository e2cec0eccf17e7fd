package dev.rappel.engine.template;

import java.util.List;

/** A piece of a template. Offsets are UTF-16 indices into its text. */
sealed interface TemplatePart {
    /** Text that is copied verbatim. */
    record Literal(String text) implements TemplatePart {}

    /** A variable tag, written {@code {{name}}}. */
    record Value(Name name) implements TemplatePart {}

    /**
     * A section, written {@code {{#name}}…{{/name}}}. An inverted section opens with {@code ^} and is rendered if the
     * value is false or empty.
     */
    record Section(Name name, boolean inverted, List<TemplatePart> parts) implements TemplatePart {
        public Section {
            parts = List.copyOf(parts);
        }
    }

    /**
     * A variable reference.
     *
     * @param path a dotted name, or {@code .} for the current item
     * @param from start offset
     * @param to end offset, exclusive
     */
    record Name(String path, int from, int to) {
        boolean isItem() {
            return path.equals(".");
        }

        List<String> words() {
            return List.of(path.split("\\.", -1));
        }
    }
}
