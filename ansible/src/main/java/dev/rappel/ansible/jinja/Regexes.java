package dev.rappel.ansible.jinja;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Filters and tests for regular expressions. Syntax that differs between Python and Java is refused. */
final class Regexes {
    private static final Pattern REFERENCE =
            Pattern.compile("\\\\(?:g<(\\d{1,2})>|([1-9]\\d?)(?!\\d)|(.?))", Pattern.DOTALL);
    private static final Pattern DIFFERENT =
            Pattern.compile("\\[\\^?]|\\[[^\\]]*(\\[|&&)|\\(\\?[a-zA-Z-]*[xUdLau]|\\(\\?<[a-zA-Z]");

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

    private Regexes() {}

    static void register(Map<String, Plugins.Plugin> filters, Map<String, Plugins.Plugin> tests) {
        tests.put("match", (value, arguments) -> run(Py.string(value), arguments, Matcher::lookingAt));
        for (String name : List.of("search", "regex")) {
            tests.put(name, (value, arguments) -> run(Py.string(value), arguments, Matcher::find));
        }
        filters.put(
                "regex_escape",
                (value, _) -> Printer.str(value).replaceAll("[()\\[\\]{}?*+\\-|^$\\\\.&~#\\s]", "\\\\$0"));
        filters.put(
                "regex_replace",
                (value, arguments) -> run(Printer.str(value), arguments, matcher -> {
                    String replacement = arguments.string("replacement", "");
                    StringBuilder out = new StringBuilder();
                    while (matcher.find()) {
                        matcher.appendReplacement(out, Matcher.quoteReplacement(expand(replacement, matcher)));
                        Budget.checkSize(out.length());
                    }
                    return matcher.appendTail(out).toString();
                }));
        filters.put(
                "regex_search",
                (value, arguments) -> run(Printer.str(value), arguments, matcher -> {
                    List<Object> groups = arguments.rest();
                    if (!matcher.find()) {
                        return Py.Constant.NONE;
                    }
                    return groups.isEmpty()
                            ? matcher.group()
                            : Py.list(groups.stream().map(Py::string).map(reference -> {
                                if (!reference.matches("\\\\\\d{1,2}")) {
                                    throw JinjaException.unsupported("this group reference");
                                }
                                return group(matcher, reference.substring(1))
                                        .<Object>map(text -> text)
                                        .orElse(Py.Constant.NONE);
                            }));
                }));
    }

    private static Object run(String text, Arguments arguments, Function<Matcher, Object> action) {
        String pattern = arguments.string("pattern");
        int flags = Pattern.UNIX_LINES
                | Pattern.UNICODE_CHARACTER_CLASS
                | (arguments.keywordFlag("ignorecase") ? Pattern.CASE_INSENSITIVE : 0)
                | (arguments.keywordFlag("multiline") ? Pattern.MULTILINE : 0);
        // Only Python's multiline ^ matches at the end of the text.
        boolean multiline = (flags & Pattern.MULTILINE) != 0 || pattern.matches("(?s)\\(\\?[a-z]*m.*");
        if (multiline && pattern.contains("^") && (text.isEmpty() || text.endsWith("\n"))) {
            throw JinjaException.unsupported("a multiline `^` on text whose last line is empty");
        }
        try {
            return action.apply(Pattern.compile(translate(pattern), flags)
                    .matcher(new MeteredText(text, arguments.evaluation().budget())));
        } catch (PatternSyntaxException e) {
            throw JinjaException.badValue("invalid regular expression: " + e.getDescription());
        } catch (StackOverflowError _) {
            throw JinjaException.unsupported("this regular expression on such a long text");
        }
    }

    private static String translate(String pattern) {
        if (DIFFERENT.matcher(pattern.replaceAll("\\\\.", "_")).find()) {
            throw JinjaException.unsupported("this regular expression syntax");
        }
        return Pattern.compile("\\\\([A-Za-z0])|\\\\.").matcher(pattern).replaceAll(match -> {
            String letter = match.group(1);
            if (letter != null && !"AZbBdDsSwWnrtfx".contains(letter)) {
                throw JinjaException.unsupported("`\\" + letter + "` in a regular expression");
            }
            return Matcher.quoteReplacement("Z".equals(letter) ? "\\z" : match.group());
        });
    }

    private static String expand(String replacement, Matcher matcher) {
        return REFERENCE
                .matcher(replacement)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(3) == null
                                ? group(matcher, match.group(match.group(1) == null ? 2 : 1))
                                        .orElse("")
                                : switch (match.group(3)) {
                                    case "n" -> "\n";
                                    case "t" -> "\t";
                                    case "\\" -> "\\";
                                    case "." -> "\\.";
                                    default ->
                                        throw JinjaException.unsupported("`" + match.group() + "` in a replacement");
                                }));
    }

    private static Optional<String> group(Matcher matcher, String number) {
        if (Integer.parseInt(number) > matcher.groupCount()) {
            throw JinjaException.badValue("the pattern has no group " + number);
        }
        return Optional.ofNullable(matcher.group(Integer.parseInt(number)));
    }
}
