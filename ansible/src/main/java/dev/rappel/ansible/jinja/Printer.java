package dev.rappel.ansible.jinja;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Python's {@code str} and {@code repr}. */
final class Printer {
    private Printer() {}

    static String str(Object value) {
        if (value == Py.Constant.NO_ELSE) {
            return "";
        }
        return value instanceof String text ? text : repr(value);
    }

    static String repr(Object value) {
        return switch (Py.defined(value)) {
            case String text -> quote(text);
            case Boolean truth -> truth ? "True" : "False";
            case Long number -> number.toString();
            case Double number -> decimal(number);
            case Py.Constant constant when constant == Py.Constant.NONE -> "None";
            case Py.Range _ -> throw JinjaException.unsupported("printing a range");
            case Py.Tuple tuple ->
                tuple.stream()
                        .map(Printer::repr)
                        .collect(Collectors.joining(", ", "(", tuple.size() == 1 ? ",)" : ")"));
            case List<?> list -> list.stream().map(Printer::repr).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> repr(entry.getKey()) + ": " + repr(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> throw JinjaException.unsupported("printing " + Py.type(value));
        };
    }

    private static String decimal(double number) {
        if (Py.finite(number) == 0) {
            return Double.toString(number);
        }
        BigDecimal shortest = BigDecimal.valueOf(number).stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent < -4 || exponent >= 16) {
            return shortest.movePointLeft(exponent).stripTrailingZeros().toPlainString()
                    + String.format(Locale.ROOT, "e%+03d", exponent);
        }
        return shortest.toPlainString() + (shortest.scale() <= 0 ? ".0" : "");
    }

    private static String quote(String text) {
        char quote = text.contains("'") && !text.contains("\"") ? '"' : '\'';
        StringBuilder out = new StringBuilder().append(quote);
        text.codePoints().forEach(c -> {
            int escape = "\\\n\r\t".indexOf(c);
            if (escape >= 0 || c == quote) {
                out.append('\\').append(c == quote ? quote : "\\nrt".charAt(escape));
            } else if (isPrintable(c)) {
                out.appendCodePoint(c);
            } else {
                out.append(
                        c < 0x100
                                ? "\\x%02x".formatted(c)
                                : c < 0x10000 ? "\\u%04x".formatted(c) : "\\U%08x".formatted(c));
            }
        });
        return out.append(quote).toString();
    }

    private static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> c == ' ' || !Character.isSpaceChar(c);
        };
    }
}
