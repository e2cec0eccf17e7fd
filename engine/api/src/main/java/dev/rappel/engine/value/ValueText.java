package dev.rappel.engine.value;

import java.util.stream.Collectors;

/** Formats values on one line for display. */
public final class ValueText {
    private static final int MAX_LENGTH = 200;

    private ValueText() {}

    /** Formats a mapping as comma-separated assignments, such as {@code rc = 1, text = "no"}. */
    public static String line(Value.MapValue values) {
        return values.fields().entrySet().stream()
                .map(e -> e.getKey() + " = " + line(e.getValue()))
                .collect(Collectors.joining(", "));
    }

    public static String line(Value value) {
        String whole = whole(value);
        return whole.length() <= MAX_LENGTH ? whole : whole.substring(0, MAX_LENGTH) + " …";
    }

    private static String whole(Value value) {
        return switch (value) {
            case Value.Text(String text) -> "\"" + text + "\"";
            case Value.Scalar scalar -> scalar.written();
            case Value.Nothing _ -> "null";
            case Value.Secret _ -> Value.Secret.MASK;
            case Value.ListValue(var items) ->
                items.stream().map(ValueText::whole).collect(Collectors.joining(", ", "[", "]"));
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .map(e -> e.getKey() + ": " + whole(e.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }
}
