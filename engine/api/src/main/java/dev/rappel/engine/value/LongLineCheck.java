package dev.rappel.engine.value;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.Locale;
import java.util.Optional;

/**
 * Rejects input that SnakeYAML cannot scan in reasonable time. The scanner looks ahead to the end of a token or line
 * and copies its whole buffer for each additional kilobyte, so the cost is quadratic in the line length. A line of 15
 * million characters takes a minute.
 */
final class LongLineCheck {
    /**
     * The limit on the sum of the squared line or token lengths. It corresponds to one line of a million characters,
     * which is scanned in under half a second.
     */
    private static final double MAX_WORK = 1e12;

    private static final String JSON_ENDS = "\"',[]{} \t";
    private static final int SHOWN = 40;

    private LongLineCheck() {}

    /**
     * Returns an error if the input is too expensive to scan. The error points at the longest line or, for JSON,
     * which is often a single line, at the longest token.
     */
    static Optional<Diagnostic> in(SourceText source) {
        String text = source.text();
        boolean json = isJson(text);
        double work = 0;
        int longest = 0;
        int longestAt = 0;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || ends(text.charAt(i), json)) {
                int length = i - start;
                work += (double) length * length;
                if (length > longest) {
                    longest = length;
                    longestAt = start;
                }
                start = i + 1;
            }
        }
        if (work <= MAX_WORK) {
            return Optional.empty();
        }
        // Keep only the start of the line, because the diagnostic printer would measure all of it.
        int line = source.lineStart(source.line(longestAt));
        int end = Math.min(line + SHOWN, text.length());
        SourceSpan place = new SourceText(source.name(), text.substring(0, end)).span(line, end);
        return Optional.of(Diagnostic.error(
                        YamlErrorCode.LONG_LINE,
                        String.format(Locale.ROOT, "a line with %,d characters is too long", longest),
                        place)
                .note("the limit is about a million characters per line")
                .help("break it into several lines, or move the value to a separate file"));
    }

    private static boolean isJson(String text) {
        String begun = text.stripLeading();
        return begun.startsWith("{") || begun.startsWith("[");
    }

    private static boolean ends(char c, boolean json) {
        return c == '\n' || c == '\r' || (json && JSON_ENDS.indexOf(c) >= 0);
    }
}
