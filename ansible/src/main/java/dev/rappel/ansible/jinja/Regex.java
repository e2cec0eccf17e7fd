package dev.rappel.ansible.jinja;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * A regular expression in Python's syntax, translated to Java's. Syntax without an exact translation is refused.
 *
 * @param groups the numbers of the named groups
 */
record Regex(Pattern pattern, Map<String, Integer> groups) {
    private static final Pattern ELEMENT = Pattern.compile(
            "(?<set>\\[\\^?+]?+(?:\\\\.|[^\\]\\\\])*+])|\\(\\?P<(?<name>\\w+)>|\\(\\?P=(?<reference>\\w+)\\)"
                    + "|\\(\\?(?<flags>[a-zA-Z-]+)[:)]|\\(\\?<?[:=!>]|\\(\\?|\\{\\d*,\\d*}|\\{\\d+}|\\\\.|.",
            Pattern.DOTALL);
    private static final Pattern SET_ELEMENT = Pattern.compile("\\\\.|.", Pattern.DOTALL);
    private static final Pattern REPLACEMENT_ESCAPE =
            Pattern.compile("\\\\(?:g<(\\w+)>|([1-9]\\d?)(?!\\d)|(.?))", Pattern.DOTALL);

    /** Charges every character that the matcher reads, which bounds backtracking. */
    private record MeteredText(String text, Budget budget) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            budget.spend(1);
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

    static Regex compile(String source, boolean ignoreCase, boolean multiline) {
        boolean anchorsLines = multiline || source.matches("(?s)\\(\\?[a-z]*m[a-z]*\\).*");
        Map<String, Integer> groups = new HashMap<>();
        StringBuilder out = new StringBuilder();
        int count = 0;
        for (Matcher element = ELEMENT.matcher(source); element.find(); ) {
            if (element.group("name") != null || element.group().equals("(")) {
                count++;
                if (element.group("name") != null) {
                    groups.put(element.group("name"), count);
                }
                out.append('(');
            } else if (element.group("reference") != null) {
                out.append("(?:\\")
                        .append(number(element.group("reference"), groups, count))
                        .append(')');
            } else {
                out.append(translate(element, anchorsLines));
            }
        }
        int flags = Pattern.UNIX_LINES
                | Pattern.UNICODE_CHARACTER_CLASS
                | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0)
                | (anchorsLines ? Pattern.MULTILINE : 0);
        try {
            return new Regex(Pattern.compile(out.toString(), flags), groups);
        } catch (PatternSyntaxException e) {
            throw JinjaException.badValue("invalid regular expression: " + e.getDescription());
        }
    }

    static String escape(String text) {
        return text.replaceAll("[()\\[\\]{}?*+\\-|^$\\\\.&~#\\s]", "\\\\$0");
    }

    private static String translate(Matcher element, boolean anchorsLines) {
        String text = element.group();
        if (element.group("set") != null) {
            return "["
                    + SET_ELEMENT
                            .matcher(text.substring(1, text.length() - 1))
                            .results()
                            .map(MatchResult::group)
                            .map(part -> "[]&".contains(part) ? "\\" + part : translateEscape(part))
                            .collect(Collectors.joining())
                    + "]";
        }
        String flags = element.group("flags");
        if (text.equals("(?")
                || (flags != null
                        && !flags.matches(element.start() == 0 && text.endsWith(")") ? "[ims]+" : "[is-]+"))) {
            throw JinjaException.unsupported("`" + text + "` in a regular expression");
        }
        return switch (text) {
            // Java's multiline ^ does not match at the end of the text.
            case "^" -> anchorsLines ? "(?<![^\\n])" : text;
            case "{" -> "\\{";
            default -> text.startsWith("{,") ? "{0" + text.substring(1) : translateEscape(text);
        };
    }

    private static String translateEscape(String text) {
        if (text.matches("\\\\[A-Za-z0]") && !"AZbBdDsSwWnrtfxu".contains(text.substring(1))) {
            throw JinjaException.unsupported("`" + text + "` in a regular expression");
        }
        return text.equals("\\Z") ? "\\z" : text;
    }

    private static int number(String group, Map<String, Integer> groups, int count) {
        int number = group.matches("\\d{1,9}") ? Integer.parseInt(group) : groups.getOrDefault(group, count + 1);
        if (number > count) {
            throw JinjaException.badValue("the pattern has no group " + group);
        }
        return number;
    }

    <T> T apply(String text, Budget budget, Function<Matcher, T> action) {
        try {
            return action.apply(pattern.matcher(new MeteredText(text, budget)));
        } catch (StackOverflowError _) {
            throw JinjaException.unsupported("this regular expression on such a long text");
        }
    }

    /** Returns a group by its name or number, if it took part in the match. */
    Optional<String> group(Matcher match, String group) {
        return Optional.ofNullable(match.group(number(group, groups, match.groupCount())));
    }

    /** Expands the group references and escapes of a replacement. */
    String expand(String replacement, Matcher match) {
        return REPLACEMENT_ESCAPE
                .matcher(replacement)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(3) == null
                                ? group(match, escape.group(escape.group(1) == null ? 2 : 1))
                                        .orElse("")
                                : unescape(escape.group(3))));
    }

    private static String unescape(String escaped) {
        return switch (escaped) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "t" -> "\t";
            case "\\" -> "\\";
            default -> {
                if (escaped.matches("[A-Za-z0-9]?")) {
                    throw JinjaException.unsupported("`\\" + escaped + "` in a replacement");
                }
                yield "\\" + escaped;
            }
        };
    }
}
