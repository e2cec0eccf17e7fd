package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.Value;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts a value to the text that Ansible's {@code copy} writes for it. */
final class PythonText {
    private static final String SHORT_ESCAPES = "\"\\\b\f\n\r\t";

    private PythonText() {}

    /** Returns JSON for a list or mapping, and Python's {@code str} otherwise; a secret if any part is one. */
    static Value of(Value value) {
        if (value instanceof Value.Secret secret) {
            return new Value.Secret(of(secret.reveal()));
        }
        Value text = new Value.Text(
                switch (value) {
                    case Value.Bool bool -> bool.truth() ? "True" : "False";
                    case Value.Int _, Value.Decimal _ -> json(value);
                    case Value.Scalar scalar -> scalar.written();
                    default -> json(value);
                });
        return hasSecret(value) ? new Value.Secret(text) : text;
    }

    private static boolean hasSecret(Value value) {
        return switch (value) {
            case Value.ListValue list -> list.items().stream().anyMatch(PythonText::hasSecret);
            case Value.MapValue map -> map.fields().values().stream().anyMatch(PythonText::hasSecret);
            default -> value instanceof Value.Secret;
        };
    }

    private static String json(Value value) {
        return switch (value) {
            case Value.Secret secret -> json(secret.reveal());
            case Value.Nothing _ -> "null";
            case Value.Bool bool -> Boolean.toString(bool.truth());
            case Value.Int number -> Long.toString(number.number());
            case Value.Decimal number -> number.isLongWhole() ? number.written() : decimal(number.number());
            case Value.Scalar scalar -> quote(scalar.written());
            case Value.ListValue list ->
                list.items().stream().map(PythonText::json).collect(Collectors.joining(", ", "[", "]"));
            case Value.MapValue map ->
                map.fields().entrySet().stream()
                        .map(field -> quote(field.getKey()) + ": " + json(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }

    /** Formats a float as Python does. */
    static String decimal(double number) {
        if (!Double.isFinite(number) || number == 0) {
            return Double.toString(number);
        }
        BigDecimal digits = BigDecimal.valueOf(number).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        return exponent < -4 || exponent >= 16
                ? String.format(
                        Locale.ROOT,
                        "%se%+03d",
                        digits.scaleByPowerOfTen(-exponent).toPlainString(),
                        exponent)
                : digits.setScale(Math.max(1, digits.scale())).toPlainString();
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().forEach(c -> {
            int escape = SHORT_ESCAPES.indexOf(c);
            if (escape >= 0) {
                quoted.append('\\').append("\"\\bfnrt".charAt(escape));
            } else if (c < ' ' || c > '~') {
                quoted.append("\\u").append(HexFormat.of().toHexDigits((char) c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.append('"').toString();
    }
}
