package dev.rappel.engine.value;

import dev.rappel.engine.text.LocalPaths;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** The type to decode a node to, and the conversion of the decoded value to a Java object. */
sealed interface DecodingTarget {
    ValueType type();

    /** Converts a value decoded for this target to its Java object. */
    Object java(Value value);

    /** A value that is converted directly, rather than element by element or field by field. */
    record One(ValueType type, Class<?> as) implements DecodingTarget {
        @Override
        public Object java(Value value) {
            Value open = value instanceof Value.Secret secret ? secret.reveal() : value;
            if (as == Value.class || as == Value.Secret.class) {
                return value;
            } else if (as.isEnum()) {
                return constant(as, ((Value.Scalar) open).written());
            } else if (as == Path.class) {
                return LocalPaths.of(((Value.Scalar) open).written());
            }
            return switch (open) {
                case Value.Int(long number, var _) ->
                    as == int.class || as == Integer.class ? (Object) (int) number : (Object) number;
                case Value.Decimal(double number, var _) -> number;
                case Value.Bool(boolean truth, var _) -> truth;
                case Value.Time(Duration duration, var _) -> duration;
                case Value.Text(String text) -> text;
                default -> open;
            };
        }
    }

    record Many(DecodingTarget of) implements DecodingTarget {
        @Override
        public ValueType type() {
            return new ValueType.ListType(of.type());
        }

        @Override
        public Object java(Value value) {
            return ((Value.ListValue) value).items().stream().map(of::java).toList();
        }
    }

    record Named(DecodingTarget of) implements DecodingTarget {
        @Override
        public ValueType type() {
            return new ValueType.MapType(of.type());
        }

        @Override
        public Object java(Value value) {
            SequencedMap<String, Object> map = new LinkedHashMap<>();
            ((Value.MapValue) value).fields().forEach((k, v) -> map.put(k, of.java(v)));
            return java.util.Collections.unmodifiableSequencedMap(map);
        }
    }

    /** An optional value. */
    record Maybe(DecodingTarget of) implements DecodingTarget {
        @Override
        public ValueType type() {
            return of.type();
        }

        @Override
        public Object java(Value value) {
            return value instanceof Value.Nothing ? Optional.empty() : Optional.of(of.java(value));
        }
    }

    record Nested(RecordSchema<?> schema) implements DecodingTarget {
        @Override
        public ValueType type() {
            return schema.type();
        }

        @Override
        public Object java(Value value) {
            return schema.construct((Value.MapValue) value);
        }
    }

    private static Object constant(Class<?> as, String word) {
        return Arrays.stream(as.getEnumConstants())
                .filter(c -> word(c).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(word));
    }

    /** Returns the playbook spelling of an enum constant, such as {@code never-again} for {@code NEVER_AGAIN}. */
    static String word(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static DecodingTarget of(java.lang.reflect.Type type) {
        if (type instanceof ParameterizedType generic) {
            var arguments = generic.getActualTypeArguments();
            Class<?> raw = (Class<?>) generic.getRawType();
            if (raw == Optional.class) {
                return new Maybe(of(arguments[0]));
            } else if (raw == List.class) {
                return new Many(of(arguments[0]));
            } else if (Map.class.isAssignableFrom(raw) && arguments[0] == String.class) {
                return new Named(of(arguments[1]));
            }
        } else if (type instanceof Class<?> simple) {
            if (simple.isEnum()) {
                return new One(
                        new ValueType.Choice(Arrays.stream(simple.getEnumConstants())
                                .map(DecodingTarget::word)
                                .toList()),
                        simple);
            }
            Optional<ValueType> known = Optional.ofNullable(SIMPLE.get(simple));
            if (known.isPresent()) {
                return new One(known.get(), simple);
            } else if (simple.isRecord()) {
                return new Nested(RecordSchema.of(simple.asSubclass(Record.class)));
            }
        }
        throw new IllegalArgumentException("unsupported argument type " + type.getTypeName());
    }

    Map<Class<?>, ValueType> SIMPLE = Map.ofEntries(
            Map.entry(String.class, ValueType.Simple.TEXT),
            Map.entry(int.class, ValueType.Simple.INT),
            Map.entry(Integer.class, ValueType.Simple.INT),
            Map.entry(long.class, ValueType.Simple.INT),
            Map.entry(Long.class, ValueType.Simple.INT),
            Map.entry(double.class, ValueType.Simple.DECIMAL),
            Map.entry(Double.class, ValueType.Simple.DECIMAL),
            Map.entry(boolean.class, ValueType.Simple.BOOL),
            Map.entry(Boolean.class, ValueType.Simple.BOOL),
            Map.entry(VersionNumber.class, ValueType.Simple.VERSION),
            Map.entry(Duration.class, ValueType.Simple.DURATION),
            Map.entry(DataSize.class, ValueType.Simple.SIZE),
            Map.entry(FileMode.class, ValueType.Simple.MODE),
            Map.entry(Path.class, ValueType.Simple.PATH),
            Map.entry(Value.class, ValueType.Simple.ANY),
            Map.entry(Value.Secret.class, new ValueType.Secret(ValueType.Simple.TEXT)));

    /** Returns the target for a type that is not backed by a Java record. */
    static DecodingTarget of(ValueType type) {
        return new One(type, Value.class);
    }
}
