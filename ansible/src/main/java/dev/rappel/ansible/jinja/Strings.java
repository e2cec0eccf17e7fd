package dev.rappel.ansible.jinja;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Python's string methods and {@code %} formatting. */
final class Strings {
    private static final Pattern CONVERSION =
            Pattern.compile("%([-0]?)(\\d{0,3})(?:\\.(\\d{1,2}))?(.?)", Pattern.DOTALL);

    private Strings() {}

    static boolean isSpace(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == 0x85;
    }

    static Object call(String text, String name, Arguments arguments) {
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
                replace(
                        text,
                        Printer.str(arguments.get("old")),
                        Printer.str(arguments.get("new")),
                        arguments.integer("count", -1));
            case "find" -> {
                int index = text.indexOf(arguments.string("sub"));
                yield index < 0 ? -1L : (long) text.codePointCount(0, index);
            }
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

    private static String replace(String text, String old, String replacement, long count) {
        return join(replacement, split(text, old, count));
    }

    static String strip(String text, IntPredicate stripped, boolean left, boolean right) {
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

    static List<Object> lines(String text) {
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

    static String join(String separator, List<Object> items) {
        Budget.checkSize((double) separator.length() * items.size());
        return items.stream().map(Printer::str).collect(Collectors.joining(separator));
    }

    private static String pad(String text, long width, String fill, boolean left) {
        Budget.checkSize((double) width);
        if (fill.length() != 1) {
            throw JinjaException.badValue("the fill must be one character");
        }
        String padding = fill.repeat((int) Math.max(0, Math.max(0, width) - text.codePointCount(0, text.length())));
        return left ? text + padding : padding + text;
    }

    static String format(String format, List<Object> values) {
        List<Object> rest = new ArrayList<>(values);
        String result = CONVERSION.matcher(format).replaceAll(match -> {
            if (match.group().equals("%%")) {
                return "%";
            }
            if (rest.isEmpty()) {
                throw JinjaException.badValue("too few values for the format");
            }
            Object value = rest.removeFirst();
            String precision = match.group(3);
            String text = switch (match.group(4)) {
                case "s" -> Printer.str(value);
                case "d" -> Py.exact(value).toBigInteger().toString();
                case "f" ->
                    (Printer.str(value).startsWith("-") ? "-" : "")
                            + Py.exact(value)
                                    .abs()
                                    .setScale(
                                            precision == null ? 6 : Integer.parseInt(precision), RoundingMode.HALF_EVEN)
                                    .toPlainString();
                default -> throw JinjaException.unsupported("the format `" + match.group() + "`");
            };
            boolean zeros = match.group(1).equals("0") && !match.group(4).equals("s");
            if ((precision != null && !match.group(4).equals("f")) || (zeros && text.startsWith("-"))) {
                throw JinjaException.unsupported("the format `" + match.group() + "` with this value");
            }
            return Matcher.quoteReplacement(pad(
                    text,
                    Long.parseLong("0" + match.group(2)),
                    zeros ? "0" : " ",
                    match.group(1).equals("-")));
        });
        if (!rest.isEmpty()) {
            throw JinjaException.badValue("too many values for the format");
        }
        return result;
    }
}
