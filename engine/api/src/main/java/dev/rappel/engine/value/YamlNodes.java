package dev.rappel.engine.value;

import dev.rappel.engine.text.SourceSpan;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Traverses YAML nodes and converts values to nodes, so that computed values can use the same decoder as values read
 * from a file.
 */
public final class YamlNodes {
    private YamlNodes() {}

    /**
     * Returns a copy with each scalar replaced. Used to render an argument's templates before
     * decoding.
     */
    public static YamlNode replace(YamlNode node, Function<YamlNode.Scalar, YamlNode> by) {
        return switch (node) {
            case YamlNode.Scalar scalar -> by.apply(scalar);
            case YamlNode.Sequence(List<YamlNode> items, SourceSpan span) ->
                new YamlNode.Sequence(items.stream().map(i -> replace(i, by)).toList(), span);
            case YamlNode.Mapping(List<YamlNode.Entry> entries, SourceSpan span) ->
                new YamlNode.Mapping(
                        entries.stream()
                                .map(e -> new YamlNode.Entry(e.key(), replace(e.value(), by)))
                                .toList(),
                        span);
        };
    }

    /** Returns all scalars other than keys, in file order. */
    public static Stream<YamlNode.Scalar> scalars(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar -> Stream.of(scalar);
            case YamlNode.Sequence(List<YamlNode> items, var _) ->
                items.stream().flatMap(YamlNodes::scalars);
            case YamlNode.Mapping(List<YamlNode.Entry> entries, var _) ->
                entries.stream().flatMap(e -> scalars(e.value()));
        };
    }

    /** Converts a computed value to a node at the given location. */
    public static YamlNode of(Value value, SourceSpan at) {
        return of(value, false, at);
    }

    private static YamlNode of(Value value, boolean secret, SourceSpan at) {
        return switch (value) {
            case Value.Secret hidden -> of(hidden.reveal(), true, at);
            case Value.Nothing _ -> new YamlNode.Scalar("null", YamlNode.Style.PLAIN, secret, true, at);
            case Value.Scalar scalar -> new YamlNode.Scalar(scalar.written(), style(scalar), secret, true, at);
            case Value.ListValue(List<Value> items) ->
                new YamlNode.Sequence(items.stream().map(i -> of(i, secret, at)).toList(), at);
            case Value.MapValue fields ->
                new YamlNode.Mapping(
                        fields.fields().entrySet().stream()
                                .map(e -> entry(e, secret, at))
                                .toList(),
                        at);
        };
    }

    private static YamlNode.Entry entry(Map.Entry<String, Value> e, boolean secret, SourceSpan at) {
        return new YamlNode.Entry(
                new YamlNode.Scalar(e.getKey(), YamlNode.Style.SINGLE_QUOTED, false, true, at),
                of(e.getValue(), secret, at));
    }

    private static YamlNode.Style style(Value.Scalar scalar) {
        return switch (scalar) {
            case Value.Int _, Value.Decimal _, Value.Bool _ -> YamlNode.Style.PLAIN;
            default -> YamlNode.Style.SINGLE_QUOTED;
        };
    }

    /** Whether the node is an unquoted {@code null}, {@code ~} or empty value. */
    public static boolean isNull(YamlNode node) {
        return node instanceof YamlNode.Scalar scalar
                && scalar.style() == YamlNode.Style.PLAIN
                && YamlScalarRules.isNothing(scalar.text());
    }
}
