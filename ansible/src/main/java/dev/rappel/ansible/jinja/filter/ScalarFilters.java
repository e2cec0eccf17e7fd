package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Filters that convert and choose values. */
public final class ScalarFilters {
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private ScalarFilters() {}

    static void register(Map<String, Plugins.Plugin> filters) {
        filters.put(
                "pow",
                (value, arguments) -> Operators.power(
                        Py.number(value).doubleValue(),
                        Py.number(arguments.get("y")).doubleValue()));
        filters.put("string", (value, _) -> Printer.str(value));
        filters.put("bool", (value, _) -> {
            if (value instanceof Double number) {
                return number == 1;
            }
            return (value instanceof String || Py.isNumber(value))
                    && Set.of("true", "yes", "on", "1")
                            .contains(Printer.str(value).toLowerCase(Locale.ROOT));
        });
        filters.put("int", (value, arguments) -> {
            Object fallback = arguments.get("default", 0L);
            long base = arguments.integer("base", 10);
            if (base != 10 && value instanceof String text) {
                return parseInBase(text, base);
            }
            return parse(value)
                    .<Object>map(number -> Py.whole(Py.exact(number).toBigInteger()))
                    .orElse(fallback);
        });
        filters.put("float", (value, arguments) -> {
            Object fallback = arguments.get("default", 0.0);
            return parse(value).<Object>map(Number::doubleValue).orElse(fallback);
        });
        filters.put(
                "abs",
                (value, _) -> value instanceof Double number
                        ? (Object) Math.abs(number)
                        : (Object) Py.whole(Py.big(value).abs()));
        filters.put("round", ScalarFilters::round);
        filters.put("ternary", (value, arguments) -> {
            Object whenTrue = arguments
                    .optional("true_val")
                    .orElseThrow(() -> JinjaException.badValue("missing argument `true_val`"));
            Object whenFalse = arguments
                    .optional("false_val")
                    .orElseThrow(() -> JinjaException.badValue("missing argument `false_val`"));
            Object whenNone = arguments.get("none_val", Py.Constant.NONE);
            if (value == Py.Constant.NONE && whenNone != Py.Constant.NONE) {
                return whenNone;
            }
            return Py.isTrue(value) ? whenTrue : whenFalse;
        });
        filters.put("type_debug", (value, _) -> {
            if (Set.of("omit", "an object").contains(Py.type(value))) {
                throw Py.expected("data", value);
            }
            return Py.type(value);
        });
    }

    /** Whether the value means true as an option of a module or a lookup. */
    public static boolean isYes(Object value) {
        return Set.of("true", "t", "yes", "y", "on", "1", "1.0")
                .contains(Printer.str(value).strip().toLowerCase(Locale.ROOT));
    }

    private static Number parseInBase(String text, long base) {
        String prefix = Map.of(2L, "0b", 8L, "0o", 16L, "0x").getOrDefault(base, "");
        try {
            return Py.whole(new BigInteger(text.strip().replaceFirst("(?i)^" + prefix, ""), Math.toIntExact(base)));
        } catch (NumberFormatException _) {
            throw JinjaException.unsupported("this text as a number in base " + base);
        }
    }

    private static Optional<Number> parse(Object value) {
        if (Py.isNumber(value)) {
            return Optional.of(Py.number(value));
        }
        if (!(value instanceof String given)) {
            return Optional.empty();
        }
        String text = Strings.strip(given, Strings::isSpace, true, true).replaceAll("(?<=\\d)_(?=\\d)", "");
        if (text.matches("(?i)[+-]?(inf|infinity|nan)")
                || text.codePoints().anyMatch(c -> c > 127 && Character.isDigit(c))) {
            throw JinjaException.unsupported("this number format");
        }
        if (text.matches("[+-]?\\d{1,990}")) {
            return Optional.of(Py.whole(new BigInteger(text)));
        }
        return NUMBER.matcher(text).matches() ? Optional.of(Py.finite(Double.parseDouble(text))) : Optional.empty();
    }

    private static Object round(Object value, Arguments arguments) {
        long precision = arguments.integer("precision", 0);
        if (precision < 0 || precision > 15) {
            throw JinjaException.unsupported("a precision outside 0 to 15");
        }
        double number = Py.number(value).doubleValue();
        double scale = Math.pow(10, (double) precision);
        return switch (arguments.string("method", "common")) {
            case "common" ->
                value instanceof Double
                        ? (Object) Math.copySign(
                                Py.exact(value)
                                        .setScale((int) precision, RoundingMode.HALF_EVEN)
                                        .doubleValue(),
                                number)
                        : (Object) Py.whole(Py.big(value));
            case "ceil" -> Math.ceil(number * scale) / scale + 0.0;
            case "floor" -> Math.floor(number * scale) / scale + 0.0;
            default -> throw JinjaException.badValue("the method must be common, ceil or floor");
        };
    }
}
