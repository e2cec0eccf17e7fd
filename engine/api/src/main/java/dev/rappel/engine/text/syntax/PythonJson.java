package dev.rappel.engine.text.syntax;

import java.util.List;
import java.util.Optional;

/**
 * The options of Python's {@code json.dumps}, and the text that they produce. The caller walks its own kind of value.
 *
 * @param indent the indentation of one level, or empty to write a single line
 * @param asciiOnly whether other characters are escaped
 */
public record PythonJson(Optional<String> indent, String comma, String colon, boolean asciiOnly) {

    public static final PythonJson DEFAULT = new PythonJson(Optional.empty(), ", ", ": ", true);

    /** Returns the margin of the items of an array or object. */
    public String innerMargin(String margin) {
        return margin + indent.orElse("");
    }

    /** Returns an array or object of items that are already formatted. */
    public String enclose(char open, List<String> items, char close, String margin) {
        String outer = indent.isEmpty() || items.isEmpty() ? "" : "\n" + margin;
        String inner = outer.isEmpty() ? "" : innerMargin(outer);
        return open + inner + String.join(comma + inner, items) + outer + close;
    }

    public String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.chars().forEach(c -> {
            int escape = "\"\\\n\r\t\b\f".indexOf(c);
            if (escape >= 0) {
                out.append('\\').append("\"\\nrtbf".charAt(escape));
            } else if (c < ' ' || (asciiOnly && c > '~')) {
                out.append("\\u%04x".formatted(c));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}
