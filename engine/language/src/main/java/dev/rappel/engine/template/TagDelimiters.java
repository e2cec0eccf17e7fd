package dev.rappel.engine.template;

import java.util.Optional;

/**
 * The opening and closing delimiters of Mustache tags. A tag such as {@code {{=<% %>=}}} changes them for the rest of
 * the template.
 */
record TagDelimiters(String open, String close) {
    static final TagDelimiters DEFAULT = new TagDelimiters("{{", "}}");

    boolean areDefault() {
        return equals(DEFAULT);
    }

    /** Parses the text between the equals signs of a delimiter tag. Returns empty if the text is invalid. */
    static Optional<TagDelimiters> read(String text) {
        String[] both = text.strip().split("\\s+", -1);
        boolean usable = both.length == 2 && !both[0].isEmpty() && !both[1].isEmpty() && !text.contains("=");
        return usable ? Optional.of(new TagDelimiters(both[0], both[1])) : Optional.empty();
    }
}
