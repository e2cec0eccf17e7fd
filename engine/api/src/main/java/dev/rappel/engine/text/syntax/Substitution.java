package dev.rappel.engine.text.syntax;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces every match of a pattern, like Python's {@code re.sub}. */
public record Substitution(Pattern pattern, String replacement) {
    /** An escape in a replacement. The groups are an octal code, a group number, a group name and any other character. */
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:(0[0-7]{0,2}|[1-3][0-7]{2})|([1-9][0-9]?)|g<(\\w+)>|(.?))", Pattern.DOTALL);

    private static final Map<String, String> CHARACTERS =
            Map.of("a", "\007", "b", "\b", "f", "\f", "n", "\n", "r", "\r", "t", "\t", "v", "\013", "\\", "\\");

    /**
     * Validates the replacement.
     *
     * @param argument its name, for messages
     * @throws IllegalArgumentException if it has an invalid escape or group reference
     */
    public void check(String argument) {
        Matcher empty =
                Pattern.compile(pattern.pattern() + "|", pattern.flags()).matcher("");
        var _ = empty.find();
        try {
            var _ = expand(empty);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("`" + argument + "` " + e.getMessage(), e);
        }
    }

    /** The text after a substitution, and the number of matches. */
    public record Result(String text, int count) {}

    public Result apply(String text) {
        Matcher plain = pattern.matcher(text);
        // After an empty match, Python tries a longer one at the same position, whereas Java skips a character.
        Matcher advancing = Pattern.compile("(?:" + pattern.pattern() + ")(?!\\G)", pattern.flags())
                .matcher(text);
        StringBuilder result = new StringBuilder();
        int position = 0;
        int count = 0;
        Matcher match = plain;
        while (match.find(position)) {
            result.append(text, position, match.start()).append(expand(match));
            count++;
            position = match.end();
            match = match.start() == position ? advancing : plain;
        }
        return new Result(result.append(text, position, text.length()).toString(), count);
    }

    /** Returns the replacement for one match. */
    public String expand(MatchResult match) {
        return ESCAPE.matcher(replacement).replaceAll(escape -> Matcher.quoteReplacement(resolve(escape, match)));
    }

    private static String resolve(MatchResult escape, MatchResult match) {
        if (escape.group(1) != null) {
            return Character.toString(Integer.parseInt(escape.group(1), 8));
        }
        String character = escape.group(4);
        if (character == null) {
            return PythonRegex.group(match, escape.group(escape.group(2) == null ? 3 : 2))
                    .orElse("");
        }
        if (character.matches("[A-Za-z]?") && !CHARACTERS.containsKey(character)) {
            throw new IllegalArgumentException(
                    "has the invalid escape `" + escape.group() + "`; write `\\\\` for a backslash");
        }
        return CHARACTERS.getOrDefault(character, escape.group());
    }
}
