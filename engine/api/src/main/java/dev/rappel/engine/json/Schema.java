package dev.rappel.engine.json;

import dev.rappel.engine.value.Value;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Declares how types are stored as JSON; both writing and reading follow from the declaration. A schema is filled
 * during class initialization, each type after the types that it contains.
 *
 * <p>Strings are masked, durations are in seconds, enums are in lower case, sets are sorted, and an empty {@code
 * Optional} is omitted. An absent field is read as zero, false or empty.
 */
public final class Schema {
    private final Map<Type, Codec<?>> codecs = new HashMap<>();
    private final Map<Class<?>, String> tags = new HashMap<>();
    private final boolean strict;

    /** Creates a strict schema with only the built-in types. */
    public Schema() {
        strict = true;
        define(boolean.class, Codec.BOOLEAN);
        define(int.class, Codec.INT);
        define(Integer.class, Codec.INT);
        define(long.class, Codec.LONG);
        define(Long.class, Codec.LONG);
        define(
                OptionalInt.class,
                Codec.INT.map(OptionalInt::of, OptionalInt::getAsInt).orDefault(OptionalInt.empty()));
        define(
                OptionalLong.class,
                Codec.LONG.map(OptionalLong::of, OptionalLong::getAsLong).orDefault(OptionalLong.empty()));
        define(Duration.class, Codec.SECONDS);
        define(Instant.class, Codec.UNMASKED.map(Instant::parse, Instant::toString));
        define(Value.class, Codec.VALUE);
        define(Value.MapValue.class, Codec.MAP_VALUE);
    }

    private Schema(Schema base, boolean strict) {
        this.codecs.putAll(base.codecs);
        this.strict = strict;
    }

    /** Returns a copy for more declarations, in which an absent string is an error. */
    public Schema extendStrictly() {
        return new Schema(this, true);
    }

    /** Returns a copy for more declarations, in which an absent string is read as empty. */
    public Schema extendLeniently() {
        return new Schema(this, false);
    }

    boolean isStrict() {
        return strict;
    }

    /** Declares a type with a hand-written codec, or replaces its codec in the declarations that follow. */
    public <T> void define(Class<T> type, Codec<T> codec) {
        codecs.put(type, codec);
    }

    /** @param fields a stored name or a {@link StoredField} for each component, in the order in which they are stored */
    public <R extends Record> Codec<R> record(Class<R> type, Object... fields) {
        List<StoredField> declared = Stream.of(fields)
                .map(field -> field instanceof String name ? StoredField.field(name) : (StoredField) field)
                .toList();
        RecordCodec<R> codec = new RecordCodec<>(this, type, declared);
        define(type, new Codec<>(codec::write, codec::read));
        return codec(type);
    }

    /** Declares a {@linkplain #record record} that belongs to a {@linkplain #tagged tagged} type. */
    public void variant(String tag, Class<? extends Record> type, Object... fields) {
        record(type, fields);
        tags.put(type, tag);
    }

    /** Declares a sealed type whose first field holds the tag of its {@linkplain #variant variant}. */
    public <T> void tagged(Class<T> type, String tagField) {
        Map<String, Class<? extends T>> variants = new HashMap<>();
        tags.keySet().stream()
                .filter(type::isAssignableFrom)
                .forEach(variant -> variants.put(tags.get(variant), variant.asSubclass(type)));
        Function<JsonNode, T> reader = node -> {
            String tag = Codec.requireText(node, tagField);
            if (!variants.containsKey(tag)) {
                throw new IllegalArgumentException("unknown " + tagField + ": " + tag);
            }
            return codec(variants.get(tag)).read(node);
        };
        BiFunction<T, Encoding, JsonNode> writer = (value, to) -> {
            ObjectNode object = Codec.JSON.objectNode().put(tagField, tags.get(value.getClass()));
            return object.setAll(write(value, to));
        };
        define(type, new Codec<>(writer, reader));
    }

    /** Declares a sealed type whose records are recognized by their fields. */
    public <T> void sealed(Class<T> type, Function<JsonNode, Class<? extends T>> recordType) {
        define(
                type,
                new Codec<>(this::write, node -> codec(recordType.apply(node)).read(node)));
    }

    /** Writes a value whose own class is declared, and is stored as an object. */
    public ObjectNode write(Object value, Encoding encoding) {
        return (ObjectNode) resolve(value.getClass(), Codec.TEXT).write(value, encoding);
    }

    @SuppressWarnings("unchecked")
    public <T> Codec<T> codec(Class<T> type) {
        return (Codec<T>) resolve(type, Codec.TEXT);
    }

    @SuppressWarnings("unchecked")
    Codec<Object> codec(Type type, StoredField field) {
        return field.codec != null ? (Codec<Object>) field.codec : resolve(type, field.strings);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Codec<Object> resolve(Type type, Codec<String> strings) {
        Codec codec = type == String.class ? strings : codecs.get(type);
        if (codec == null && type instanceof Class<?> plain && plain.isEnum()) {
            codec = Codec.ofEnum((Class) plain);
        } else if (codec == null && type instanceof ParameterizedType generic) {
            Type raw = generic.getRawType();
            Codec element = resolve(List.of(generic.getActualTypeArguments()).getLast(), strings);
            if (raw == Optional.class) {
                codec = element.optional();
            } else if (raw == List.class) {
                codec = element.list();
            } else if (raw == Set.class || raw == SortedSet.class) {
                codec = element.set(Comparator.naturalOrder());
            } else if (raw == Map.class) {
                codec = element.byName();
            }
        }
        if (codec == null) {
            throw new IllegalStateException("no stored form is declared for " + type.getTypeName());
        }
        return codec;
    }
}
