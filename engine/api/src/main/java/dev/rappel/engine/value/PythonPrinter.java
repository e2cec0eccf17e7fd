package dev.rappel.engine.value;

import dev.rappel.engine.text.syntax.PythonJson;
import dev.rappel.engine.text.syntax.PythonRepr;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints values as Python does, for output that must match Ansible's. Secrets are masked. */
public final class PythonPrinter {

    /** Orders strings by code point, as Python does. Java's natural order compares UTF-16 code units. */
    public static final Comparator<String> BY_CODE_POINTS =
            Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare);

    private PythonPrinter() {}

    /** Formats a value like {@code json.dumps}. */
    public static String json(Value value, PythonJson json, boolean sortKeys) {
        return json(value, json, sortKeys, "");
    }

    private static String json(Value value, PythonJson json, boolean sortKeys, String margin) {
        Function<Value, String> item = each -> json(each, json, sortKeys, json.innerMargin(margin));
        return switch (value) {
            case Value.Bool bool -> Boolean.toString(bool.truth());
            case Value.Nothing _ -> "null";
            case Value.Decimal decimal
            when !Double.isFinite(decimal.number()) && !decimal.isLongWhole() -> Double.toString(decimal.number());
            case Value.Int _, Value.Decimal _ -> repr(value);
            case Value.Secret _ -> json.quote(Value.Secret.MASK);
            case Value.Scalar scalar -> json.quote(scalar.written());
            case Value.ListValue(List<Value> items) ->
                json.enclose('[', items.stream().map(item).toList(), ']', margin);
            case Value.MapValue(var fields) -> {
                Stream<Map.Entry<String, Value>> entries = fields.entrySet().stream();
                List<String> members = (sortKeys ? entries.sorted(Map.Entry.comparingByKey(BY_CODE_POINTS)) : entries)
                        .map(field -> json.quote(field.getKey()) + json.colon() + item.apply(field.getValue()))
                        .toList();
                yield json.enclose('{', members, '}', margin);
            }
        };
    }

    /** Formats a value like {@code str}, which leaves a string unquoted. */
    public static String str(Value value) {
        return value instanceof Value.Text(String text) ? text : repr(value);
    }

    private static String repr(Value value) {
        return switch (value) {
            case Value.Bool bool -> bool.truth() ? "True" : "False";
            case Value.Nothing _ -> "None";
            case Value.Int whole -> Long.toString(whole.number());
            // Integers beyond 64 bits are stored as decimals.
            case Value.Decimal decimal ->
                YamlScalarRules.parseInteger(decimal.written())
                        .map(BigInteger::toString)
                        .orElseGet(() -> PythonRepr.of(decimal.number()));
            case Value.Secret _ -> Value.Secret.MASK;
            case Value.Scalar scalar -> PythonRepr.of(scalar.written());
            case Value.ListValue(List<Value> items) ->
                items.stream().map(PythonPrinter::repr).collect(Collectors.joining(", ", "[", "]"));
            case Value.MapValue(var fields) ->
                fields.entrySet().stream()
                        .map(field -> PythonRepr.of(field.getKey()) + ": " + repr(field.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }
}
