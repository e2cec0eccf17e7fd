package dev.rappel.engine.playbook.model;

import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.VersionNumber;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Infers the types of variables from their values. */
public final class TypeInference {
    private TypeInference() {}

    /**
     * Returns the type of a value as written. A template's type may be unknown until it is
     * rendered.
     */
    public static ValueType of(Value value) {
        return switch (value) {
            case Value.Text text when text.text().contains("{{") -> templated(text.text());
            case Value.Text _ -> ValueType.Simple.TEXT;
            case Value.Int _ -> ValueType.Simple.INT;
            case Value.Decimal number when number.isLongWhole() -> ValueType.Simple.TEXT;
            case Value.Decimal _ -> ValueType.Simple.DECIMAL;
            case Value.Bool _ -> ValueType.Simple.BOOL;
            case Value.Time _ -> ValueType.Simple.DURATION;
            case VersionNumber _ -> ValueType.Simple.VERSION;
            case DataSize _ -> ValueType.Simple.SIZE;
            case FileMode _ -> ValueType.Simple.MODE;
            case Value.Nothing _ -> ValueType.Simple.ANY;
            case Value.ListValue items -> new ValueType.ListType(of(items.items()));
            case Value.MapValue fields -> {
                SequencedMap<String, ValueType> types = new LinkedHashMap<>();
                fields.fields().forEach((name, field) -> types.put(name, of(field)));
                yield new ValueType.RecordType(types, false);
            }
            case Value.Secret secret -> new ValueType.Secret(of(secret.reveal()));
        };
    }

    /**
     * Returns the type of a template. A single {@code {{name}}} tag can have any type, depending on the variable,
     * whereas every other template is a string.
     */
    private static ValueType templated(String text) {
        String trimmed = text.strip();
        boolean alone =
                trimmed.startsWith("{{") && trimmed.endsWith("}}") && trimmed.indexOf("}}") == trimmed.length() - 2;
        return alone ? ValueType.Simple.ANY : ValueType.Simple.TEXT;
    }

    private static ValueType of(List<Value> items) {
        return items.stream().map(TypeInference::of).reduce(TypeInference::join).orElse(ValueType.Simple.ANY);
    }

    /** Returns the narrowest common supertype. */
    public static ValueType join(ValueType a, ValueType b) {
        if (a.equals(b)) {
            return a;
        }
        if (a instanceof ValueType.Secret || b instanceof ValueType.Secret) {
            return new ValueType.Secret(join(open(a), open(b)));
        }
        if (a instanceof ValueType.ListType one && b instanceof ValueType.ListType other) {
            return new ValueType.ListType(join(one.of(), other.of()));
        }
        if (a instanceof ValueType.RecordType one && b instanceof ValueType.RecordType other) {
            return join(one, other);
        }
        return ValueType.Simple.ANY;
    }

    private static ValueType join(ValueType.RecordType one, ValueType.RecordType other) {
        SequencedMap<String, ValueType> types = new LinkedHashMap<>(one.fields());
        other.fields().forEach((name, type) -> types.merge(name, type, TypeInference::join));
        boolean same = one.fields().keySet().equals(other.fields().keySet());
        return new ValueType.RecordType(types, one.open() || other.open() || !same);
    }

    /** Unwraps a secret type. */
    public static ValueType open(ValueType type) {
        return type instanceof ValueType.Secret secret ? secret.of() : type;
    }

    /** Returns the element type, or empty if the type is not a list. */
    public static Optional<ValueType> element(ValueType type) {
        return switch (type) {
            case ValueType.ListType items -> Optional.of(items.of());
            case ValueType.Secret secret -> element(secret.of()).map(ValueType.Secret::new);
            case ValueType.Simple simple when simple == ValueType.Simple.ANY -> Optional.of(simple);
            default -> Optional.empty();
        };
    }
}
