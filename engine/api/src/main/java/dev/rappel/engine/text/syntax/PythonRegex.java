package dev.rappel.engine.text.syntax;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates regular expressions from Python's syntax to Java's. Syntax that has no translation is passed on, and has
 * Java's meaning; {@link #findUntranslated} finds it.
 */
public final class PythonRegex {

    private static final Pattern ELEMENT = Pattern.compile(
            "(?<set>\\[\\^?+]?+(?:\\\\.|[^\\]\\\\])*+])|\\(\\?P<(?<name>[A-Za-z_]\\w*)>|\\(\\?P=(?<reference>\\w+)\\)"
                    + "|\\(\\?(?<flags>[a-zA-Z-]+)[:)]|\\(\\?<?[:=!>]|\\(\\?|\\{\\d*,\\d*}|\\{\\d+}"
                    + "|\\\\Q.*?(?:\\\\E|\\z)|\\\\[pPxN]\\{[^}]*}|\\\\.|.",
            Pattern.DOTALL);
    private static final Pattern SET_ELEMENT = Pattern.compile("\\\\.|.", Pattern.DOTALL);
    private static final Pattern UNTRANSLATED_ESCAPE = Pattern.compile("\\\\(?![AZbBdDsSwWnrtfxu])[A-Za-z0]");
    private static final Pattern JAVA_GROUP_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9]*");

    private PythonRegex() {}

    /**
     * Compiles an expression. As in Python, only {@code \n} ends a line.
     *
     * @param flags those of {@link Pattern}
     * @throws PatternSyntaxException if the expression is invalid
     */
    public static Pattern compile(String source, int flags) {
        boolean multiline = (flags & Pattern.MULTILINE) != 0;
        StringBuilder java = new StringBuilder();
        for (Matcher element = ELEMENT.matcher(source); element.find(); ) {
            java.append(translate(element, multiline));
        }
        return Pattern.compile(java.toString(), flags | Pattern.UNIX_LINES);
    }

    private static String translate(Matcher element, boolean multiline) {
        String text = element.group();
        if (element.group("set") != null) {
            // Java has nested classes and intersections.
            return members(text)
                    .map(member -> "[]&".contains(member) ? "\\" + member : member)
                    .collect(Collectors.joining("", "[", "]"));
        } else if (element.group("name") != null) {
            return "(?<" + javaName(element.group("name")) + ">";
        } else if (element.group("reference") != null) {
            return "\\k<" + javaName(element.group("reference")) + ">";
        } else if (text.startsWith("\\Q") && !text.endsWith("\\E")) {
            // Callers append to the pattern.
            return text + "\\E";
        }
        return switch (text) {
            // Java's multiline ^ does not match after a final newline or in an empty text.
            case "^" -> multiline ? "(?<![^\\n])" : text;
            case "{" -> "\\{";
            case "\\Z" -> "\\z";
            default -> text.startsWith("{,") ? "{0" + text.substring(1) : text;
        };
    }

    private static Stream<String> members(String set) {
        return SET_ELEMENT.matcher(set.substring(1, set.length() - 1)).results().map(MatchResult::group);
    }

    /** Encodes a group name that Java would reject, such as one with an underscore. */
    private static String javaName(String name) {
        return JAVA_GROUP_NAME.matcher(name).matches()
                ? name
                : "hex" + HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the first flag, escape or kind of group whose meaning in Java may differ from Python's. */
    public static Optional<String> findUntranslated(String source) {
        for (Matcher element = ELEMENT.matcher(source); element.find(); ) {
            String text = element.group();
            String flags = element.group("flags");
            boolean global = element.start() == 0 && text.endsWith(")");
            if (text.equals("(?") || (flags != null && !flags.matches(global ? "[ims]+" : "[is-]+"))) {
                return Optional.of(text);
            }
            Optional<String> escape = (element.group("set") == null ? Stream.of(text) : members(text))
                    .filter(part -> UNTRANSLATED_ESCAPE.matcher(part).lookingAt())
                    .findFirst();
            if (escape.isPresent()) {
                return escape;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a group by its number or Python name, if it took part in the match.
     *
     * @throws IllegalArgumentException if the pattern has no such group
     */
    public static Optional<String> group(MatchResult match, String group) {
        int number = group.matches("\\d{1,9}")
                ? Integer.parseInt(group)
                : match.namedGroups().getOrDefault(javaName(group), Integer.MAX_VALUE);
        if (number > match.groupCount()) {
            throw new IllegalArgumentException(
                    "refers to the group `" + group + "`, which is not defined in the pattern");
        }
        return Optional.ofNullable(match.group(number));
    }

    /** Returns a matcher that calls {@code onRead} for every character it reads. Throwing there bounds backtracking. */
    public static Matcher meteredMatcher(Pattern pattern, String text, Runnable onRead) {
        return pattern.matcher(new MeteredText(text, onRead));
    }

    private record MeteredText(String text, Runnable onRead) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            onRead.run();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
