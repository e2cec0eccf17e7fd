package dev.rappel.modules.file.edit;

import dev.rappel.engine.text.syntax.PythonRegex;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Compiles module arguments that are regular expressions in Python's syntax. */
public final class PythonPattern {

    /** Syntax that Java would accept with another meaning: verbose mode, disabling multiline mode, octal escapes, \v. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*(\\(\\?[a-z]*(?:x|-[a-z]*m)|\\\\[1-7][0-7]{2}|\\\\v|\\{,})");

    private PythonPattern() {}

    /**
     * Compiles an expression.
     *
     * @param argument the argument's name, for messages
     * @param flags those of {@link Pattern}
     */
    public static Pattern of(String argument, String written, int flags) {
        try {
            // Python reads {,} as *, but existing playbooks may rely on it being literal.
            return PythonRegex.compile(written.replace("{,}", "{,\\}"), flags);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("`%s` is not a valid regular expression: %s"
                    .formatted(argument, e.getDescription().toLowerCase(Locale.ROOT)));
        }
    }

    /** Like {@link #of}, but rejects syntax that Java would interpret differently. */
    public static Pattern exact(String argument, String written, int flags) {
        Matcher unsupported = UNSUPPORTED.matcher(written);
        if (unsupported.find()) {
            throw new IllegalArgumentException("`%s` uses `%s`, which is not supported; write the expression without it"
                    .formatted(argument, unsupported.group(1)));
        }
        return of(argument, written, flags);
    }
}
