package dev.rappel.ansible.jinja.runtime;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Python's string  methods. */
public final class Strings {
    private static final Pattern LETTERS = Pattern.compile("[\\p{Lu}\\p{Ll}\\p{Lt}]+");

    private Strings() {}

    public static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
    }

    public static Object call(String text, String name, Arguments arguments) {
        return switch (name) {
            case "lower" -> text.toLowerCase(Locale.ROOT);
            case "upper" -> text.toUpperCase(Locale.ROOT);
            case "strip", "lstrip", "rstrip" -> {
                Object chars = arguments.get("chars", Py.Constant.NONE);
                yield strip(
                        text,
                        c -> chars == Py.Constant.NONE
                                ? isSpace(c)
                                : Py.string(chars).indexOf(c) >= 0,
                        !name.equals("rstrip"),
                        !name.equals("lstrip"));
            }
            case "startswith", "endswith" -> {
                Object affix = arguments.get("affix");
                List<Object> affixes = affix instanceof Py.Tuple tuple ? tuple : List.of(affix);
                yield affixes.stream()
                        .map(Py::string)
                        .anyMatch(name.equals("startswith") ? text::startsWith : text::endsWith);
            }
            case "split" -> split(text, arguments.get("sep", Py.Constant.NONE), arguments.integer("maxsplit", -1));
            case "splitlines" -> lines(text);
            case "join" ->
                join(text, Py.list(Py.items(arguments.get("iterable")).stream().map(Py::string)));
            case "replace" ->
                replace(text, arguments.string("old"), arguments.string("new"), arguments.integer("count", -1));
            case "find" -> position(text, text.indexOf(arguments.string("sub")));
            case "rfind" -> position(text, text.lastIndexOf(arguments.string("sub")));
            case "count" -> split(text, arguments.string("sub"), -1).size() - 1L;
            case "rsplit" -> {
                Object separator = arguments.get("sep", Py.Constant.NONE);
                List<Object> parts = split(
                        reverse(text),
                        separator instanceof String given ? reverse(given) : separator,
                        arguments.integer("maxsplit", -1));
                yield Py.list(parts.reversed().stream().map(part -> reverse(Py.string(part))));
            }
            case "capitalize" -> capitalize(text);
            case "title" -> capitalizeEach(text, LETTERS);
            case "isdigit" -> !text.isEmpty() && text.codePoints().allMatch(Character::isDigit);
            case "format" -> Formats.braces(text, arguments.rest(), arguments.keywords());
            case "zfill" -> Formats.zeroFill(text, Py.integer(arguments.get("width")));
            case "removeprefix" -> text.replaceFirst("\\A" + Pattern.quote(arguments.string("prefix")), "");
            case "removesuffix" -> text.replaceFirst(Pattern.quote(arguments.string("suffix")) + "\\z", "");
            case "partition" -> {
                String separator = arguments.string("sep");
                List<Object> parts = split(text, separator, 1);
                yield new Py.Tuple(
                        parts.size() == 1 ? List.of(text, "", "") : List.of(parts.get(0), separator, parts.get(1)));
            }
            case "ljust", "rjust" ->
                pad(text, Py.integer(arguments.get("width")), arguments.string("fillchar", " "), name.equals("ljust"));
            default -> throw JinjaException.unsupported("the method `" + name + "`");
        };
    }

    private static long position(String text, int index) {
        return index < 0 ? -1 : text.codePointCount(0, index);
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    private static String capitalize(String text) {
        int split = text.isEmpty() ? 0 : Character.charCount(text.codePointAt(0));
        return text.substring(0, split).toUpperCase(Locale.ROOT)
                + text.substring(split).toLowerCase(Locale.ROOT);
    }

    public static String capitalizeEach(String text, Pattern word) {
        return word.matcher(text).replaceAll(match -> Matcher.quoteReplacement(capitalize(match.group())));
    }

    public static String replace(String text, String old, String replacement, long count) {
        return join(replacement, split(text, old, count));
    }

    public static String strip(String text, IntPredicate stripped, boolean left, boolean right) {
        int start = 0;
        int end = text.length();
        while (left && start < end && stripped.test(text.codePointAt(start))) {
            start += Character.charCount(text.codePointAt(start));
        }
        while (right && start < end && stripped.test(text.codePointBefore(end))) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        return text.substring(start, end);
    }

    public static List<Object> lines(String text) {
        List<Object> lines = Py.list(Arrays.stream(text.split("\\R|[\\x1c-\\x1e]", -1)));
        if (lines.getLast().equals("")) {
            lines.removeLast();
        }
        return lines;
    }

    private static List<Object> split(String text, Object separator, long count) {
        int limit = count < 0 ? -1 : (int) Math.min(count, Budget.MAX_SIZE) + 1;
        if (separator == Py.Constant.NONE) {
            return Py.list(
                    Arrays.stream(strip(text, Strings::isSpace, true, false).split("(?U)[\\s\\x1c-\\x1f]+", limit))
                            .filter(part -> !part.isEmpty()));
        }
        if (Py.string(separator).isEmpty()) {
            throw JinjaException.unsupported("an empty separator");
        }
        return Py.list(Arrays.stream(text.split(Pattern.quote(Py.string(separator)), limit)));
    }

    public static String join(String separator, List<Object> items) {
        Budget.checkSize((double) separator.length() * items.size());
        StringJoiner joined = new StringJoiner(separator);
        for (Object item : items) {
            Budget.checkSize(joined.add(Printer.str(item)).length());
        }
        return joined.toString();
    }

    static String pad(String text, long width, String fill, boolean left) {
        Budget.checkSize((double) width);
        if (fill.length() != 1) {
            throw JinjaException.badValue("the fill must be one character");
        }
        String padding = fill.repeat((int) Math.max(0, Math.max(0, width) - text.codePointCount(0, text.length())));
        return left ? text + padding : padding + text;
    }
}
