package dev.rappel.engine.value;

import dev.rappel.engine.text.SecretNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Decodes nodes where no type is expected, as in a variable file. */
public final class UntypedDecoder {
    private UntypedDecoder() {}

    /** Decodes a node as Ansible would, wrapping values marked secret. */
    public static Value fromNode(YamlNode node) {
        return fromNode(node, UntypedDecoder::fromScalar);
    }

    /** Decodes a node with a custom scalar decoder, such as one that renders templates. */
    public static Value fromNode(YamlNode node, Function<YamlNode.Scalar, Value> scalars) {
        return switch (node) {
            case YamlNode.Scalar scalar -> scalars.apply(scalar);
            case YamlNode.Sequence(List<YamlNode> items, var _) ->
                new Value.ListValue(
                        items.stream().map(i -> fromNode(i, scalars)).toList());
            case YamlNode.Mapping(List<YamlNode.Entry> entries, var _) -> {
                SequencedMap<String, Value> fields = new LinkedHashMap<>();
                entries.forEach(e ->
                        fields.put(e.key().text(), fromNode(ofKey(e.key().text(), e.value()), scalars)));
                yield new Value.MapValue(fields);
            }
        };
    }

    /** Quotes a password that looks like a timestamp, which would otherwise be rewritten in another format. */
    public static YamlNode ofKey(String key, YamlNode value) {
        return value instanceof YamlNode.Scalar scalar && isRewritten(scalar) && SecretNames.matches(key)
                ? new YamlNode.Scalar(
                        scalar.text(), YamlNode.Style.SINGLE_QUOTED, scalar.secret(), scalar.verbatim(), scalar.span())
                : value;
    }

    private static boolean isRewritten(YamlNode.Scalar scalar) {
        return scalar.style() == YamlNode.Style.PLAIN
                && YamlScalarRules.resolve(scalar.text()) instanceof Value.Text(String text)
                && !text.equals(scalar.text());
    }

    /** Decodes a scalar. Only plain scalars can have a non-string type. */
    public static Value fromScalar(YamlNode.Scalar scalar) {
        Value value = scalar.style() == YamlNode.Style.PLAIN && !(scalar.secret() && isRewritten(scalar))
                ? YamlScalarRules.resolve(scalar.text())
                : new Value.Text(scalar.text());
        return scalar.secret() ? new Value.Secret(value) : value;
    }

    /**
     * Returns a copy in which each scalar, secret and null is replaced by the result of {@code
     * leaf}.
     */
    public static Value map(Value value, UnaryOperator<Value> leaf) {
        return switch (value) {
            case Value.ListValue(List<Value> items) ->
                new Value.ListValue(items.stream().map(i -> map(i, leaf)).toList());
            case Value.MapValue(var fields) -> {
                SequencedMap<String, Value> mapped = new LinkedHashMap<>();
                fields.forEach((name, field) -> mapped.put(name, map(field, leaf)));
                yield new Value.MapValue(mapped);
            }
            case Value.Scalar _, Value.Secret _, Value.Nothing _ -> leaf.apply(value);
        };
    }

    /** Describes a value for use in a message, such as {@code the number 5}. Never reveals a secret. */
    public static String describe(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text.isEmpty() ? "an empty string" : "the string " + quote(text);
            case Value.Int whole -> "the number " + shorten(whole.written());
            case Value.Decimal decimal -> "the number " + shorten(decimal.written());
            case Value.Bool bool -> "the boolean " + bool.written();
            case Value.Time time -> "the duration " + time.written();
            case VersionNumber version -> "the version " + shorten(version.written());
            case DataSize size -> "the size " + size.written();
            case FileMode mode -> "the mode " + mode.written();
            case Value.ListValue _ -> "a list";
            case Value.MapValue _ -> "a mapping";
            case Value.Nothing _ -> "null";
            case Value.Secret _ -> "a secret";
        };
    }

    private static String quote(String text) {
        return "`" + shorten(text) + "`";
    }

    /** Collapses a string to one line and truncates it for use in a message. */
    static String shorten(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= 50
                ? line
                : line.substring(0, line.offsetByCodePoints(0, 47)) + "…";
    }

    /** Whether a predicate holds for any value in the lists and mappings of a value, or for the value itself if it is neither. */
    public static boolean anyLeaf(Value value, Predicate<Value> test) {
        return switch (value) {
            case Value.ListValue(var items) -> anyLeaf(items, test);
            case Value.MapValue(var fields) -> anyLeaf(fields.values(), test);
            case Value.Scalar _, Value.Secret _, Value.Nothing _ -> test.test(value);
        };
    }

    /** A loop, as this runs for every argument of every call. */
    private static boolean anyLeaf(Iterable<Value> values, Predicate<Value> test) {
        for (Value value : values) {
            if (anyLeaf(value, test)) {
                return true;
            }
        }
        return false;
    }
}
