package dev.rappel.engine.value;

import dev.rappel.engine.text.SourceText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks likely secrets in a file that failed to parse, so that the syntax error's excerpt does not
 * leak them. Hides everything after {@code !secret} or a password-like key, to the end of the line
 * and in the indented lines below. This heuristic is not used for files that parse, where the tag
 * is authoritative.
 */
final class SyntaxErrorMasking {
    private static final Pattern MARK = Pattern.compile(
            "!secret\\b[ \\t]*|[A-Za-z0-9_-]{0,40}(?:passw(?:or)?d|passphrase|_pass|secret|token)"
                    + "[A-Za-z0-9_-]{0,40}[\"']?[ \\t]{0,9}[:=][ \\t]*",
            Pattern.CASE_INSENSITIVE);

    private SyntaxErrorMasking() {}

    static void hide(SourceText source) {
        Matcher mark = MARK.matcher(source.text());
        int at = 0;
        while (at < source.text().length() && mark.find(at)) {
            at = source.hideIndentedValue(source.line(mark.start()), mark.end());
        }
    }

    /** Whether {@link #hide} would mask part of this line. */
    static boolean isIn(String line) {
        return MARK.matcher(line).find();
    }
}
