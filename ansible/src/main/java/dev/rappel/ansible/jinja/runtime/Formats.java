package dev.rappel.ansible.jinja.runtime;

import java.math.RoundingMode;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Python's {@code %} formatting, and {@code str.format} with those format specifications that {@code %} has too. */
public final class Formats {
    private static final Pattern CONVERSION = Pattern.compile(
            "%(?:\\((?<key>\\w+)\\))?(?<flag>[-0]?)(?<width>\\d{0,3})(?:\\.(?<precision>\\d{1,2}))?(?<type>.?)",
            Pattern.DOTALL);
    private static final Pattern FIELD =
            Pattern.compile("\\{\\{|}}|\\{(\\w*)(?::(0?\\d{0,3}(?:[doxX]|(?:\\.\\d{1,2})?f)))?}|[{}]");

    private Formats() {}

    /** @param operand a tuple, a dictionary for conversions with keys, or a single value */
    public static String percent(String format, Object operand) {
        Iterator<Object> values = (operand instanceof Py.Tuple tuple ? tuple : List.of(operand)).iterator();
        String result = CONVERSION.matcher(format).replaceAll(conversion -> {
            if (conversion.group().equals("%%")) {
                return "%";
            }
            String key = conversion.group("key");
            Optional<Object> value = key != null
                    ? Py.entry(operand, key)
                    : values.hasNext() ? Optional.of(values.next()) : Optional.empty();
            return Matcher.quoteReplacement(convert(conversion, value.orElseThrow(Formats::missingValue)));
        });
        if (values.hasNext() && !(operand instanceof Map)) {
            throw JinjaException.badValue("too many values for the format");
        }
        return result;
    }

    static String braces(String format, List<Object> positional, Map<String, Object> named) {
        Iterator<Object> automatic = positional.iterator();
        return FIELD.matcher(format).replaceAll(field -> {
            String name = field.group(1);
            if (name == null) {
                if (field.group().length() == 1) {
                    throw JinjaException.unsupported("this format field");
                }
                return field.group().substring(1);
            }
            Optional<Object> value = name.matches("\\d{1,9}")
                    ? Members.index(positional.size(), Long.valueOf(name)).map(positional::get)
                    : Optional.ofNullable(name.isEmpty() && automatic.hasNext() ? automatic.next() : named.get(name));
            Object found = value.orElseThrow(Formats::missingValue);
            String specification = field.group(2);
            if (specification != null && specification.endsWith("d") && found instanceof Double) {
                throw Py.expected("an integer", found);
            }
            return Matcher.quoteReplacement(
                    specification == null ? Printer.str(found) : percent("%" + specification, Py.number(found)));
        });
    }

    static String zeroFill(String text, long width) {
        int sign = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        return text.substring(0, sign) + Strings.pad(text.substring(sign), Math.max(0, width) - sign, "0", false);
    }

    private static JinjaException missingValue() {
        return JinjaException.badValue("too few values for the format");
    }

    private static String convert(MatchResult conversion, Object value) {
        String type = conversion.group("type");
        String precision = conversion.group("precision");
        String text = switch (precision == null || type.equals("f") ? type : "") {
            case "s" -> Printer.str(value);
            case "r" -> Printer.repr(value);
            case "d", "i" -> Py.exact(value).toBigInteger().toString();
            case "o" -> Py.big(value).toString(8);
            case "x" -> Py.big(value).toString(16);
            case "X" -> Py.big(value).toString(16).toUpperCase(Locale.ROOT);
            case "f" ->
                (Printer.str(value).startsWith("-") ? "-" : "")
                        + Py.exact(Py.number(value).doubleValue())
                                .abs()
                                .setScale(precision == null ? 6 : Integer.parseInt(precision), RoundingMode.HALF_EVEN)
                                .toPlainString();
            default -> throw JinjaException.unsupported("the format `" + conversion.group() + "`");
        };
        long width = Long.parseLong("0" + conversion.group("width"));
        String flag = conversion.group("flag");
        return flag.equals("0") && !"sr".contains(type)
                ? zeroFill(text, width)
                : Strings.pad(text, width, " ", flag.equals("-"));
    }
}
