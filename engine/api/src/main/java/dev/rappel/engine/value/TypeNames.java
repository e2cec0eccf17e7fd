package dev.rappel.engine.value;

import java.util.Optional;

/** Describes types in messages and the manual. */
public final class TypeNames {
    private TypeNames() {}

    /** Returns the name with its article: {@code a string}, {@code a list of integers}. */
    public static String name(ValueType type) {
        return switch (type) {
            case ValueType.Simple.TEXT -> "a string";
            case ValueType.Simple.INT -> "an integer";
            case ValueType.Simple.DECIMAL -> "a number";
            case ValueType.Simple.BOOL -> "a boolean";
            case ValueType.Simple.VERSION -> "a version";
            case ValueType.Simple.DURATION -> "a duration";
            case ValueType.Simple.SIZE -> "a size";
            case ValueType.Simple.MODE -> "a file mode";
            case ValueType.Simple.PATH -> "a path";
            case ValueType.Simple.NOTHING -> "null";
            case ValueType.Simple.ANY -> "a value";
            case ValueType.ListType(ValueType of) -> "a list of " + plural(of);
            case ValueType.MapType(ValueType of) -> "a mapping of names to " + plural(of);
            case ValueType.RecordType fields ->
                fields.fields().isEmpty()
                        ? "a mapping"
                        : "a mapping with "
                                + String.join(
                                        ", ",
                                        fields.fields().keySet().stream()
                                                .limit(5)
                                                .map(k -> "`" + k + "`")
                                                .toList())
                                + (fields.fields().size() > 5 ? ", …" : "");
            case ValueType.Choice(var words) -> "one of " + String.join(", ", words);
            case ValueType.Secret(ValueType of) -> name(of) + " (secret)";
        };
    }

    private static String plural(ValueType type) {
        return switch (type) {
            case ValueType.ListType _ -> "lists";
            case ValueType.MapType _, ValueType.RecordType _ -> "mappings";
            case ValueType.Choice(var words) -> "choices (" + String.join(", ", words) + ")";
            case ValueType.Secret(ValueType of) -> "secret " + plural(of);
            case ValueType.Simple.NOTHING -> "nulls";
            case ValueType.Simple _ -> name(type).replaceFirst("^an? ", "") + "s";
        };
    }

    /** Returns an example value, or empty if none would be helpful. */
    public static Optional<String> example(ValueType type) {
        return switch (type) {
            case ValueType.Simple.INT -> Optional.of("`3`");
            case ValueType.Simple.DECIMAL -> Optional.of("`0.5`");
            case ValueType.Simple.BOOL -> Optional.of("`true` or `false`");
            case ValueType.Simple.VERSION -> Optional.of("`1.2.3`");
            case ValueType.Simple.DURATION -> Optional.of("`90s`, `1m30s` or `250ms`");
            case ValueType.Simple.SIZE -> Optional.of("`25MB` or `4GiB`");
            case ValueType.Simple.MODE -> Optional.of("`0644` or `u=rw,g=r,o=r`");
            case ValueType.Simple.PATH -> Optional.of("`/etc/hosts`");
            case ValueType.ListType _ -> Optional.of("`[a, b]`, or `- a` and `- b` on separate lines");
            case ValueType.MapType _ -> Optional.of("one indented `name: value` per line");
            case ValueType.Simple _, ValueType.Choice _, ValueType.RecordType _, ValueType.Secret _ -> Optional.empty();
        };
    }
}
