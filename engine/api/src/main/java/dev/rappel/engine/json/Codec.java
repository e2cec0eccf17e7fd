package dev.rappel.engine.json;

import static java.util.function.Predicate.not;

import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts a type to and from JSON. In both directions, a missing node stands for an absent field. */
public record Codec<T>(BiFunction<T, Encoding, JsonNode> writer, Function<JsonNode, T> reader) {
    public static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    public static final Codec<String> TEXT =
            new Codec<>((text, to) -> to.values().text(text), each -> each.asString(""));
    public static final Codec<String> UNMASKED =
            new Codec<>((text, _) -> JSON.stringNode(text), each -> each.asString(""));
    public static final Codec<Boolean> BOOLEAN =
            new Codec<>((flag, _) -> JSON.booleanNode(flag), each -> each.asBoolean(false));
    static final Codec<Integer> INT = new Codec<>((number, _) -> JSON.numberNode(number), each -> each.asInt(0));
    static final Codec<Long> LONG = new Codec<>((number, _) -> JSON.numberNode(number), each -> each.asLong(0));
    static final Codec<Duration> SECONDS = new Codec<>(
            (time, _) -> JSON.numberNode(time.toMillis() / 1000.0),
            node -> Duration.ofMillis(Math.round(node.doubleValue(0) * 1000)));
    static final Codec<Value> VALUE = new Codec<>((value, to) -> to.values().write(value), ValueJson::read);
    static final Codec<Value.MapValue> MAP_VALUE = new Codec<>(
            VALUE::write,
            node -> node.isObject() && VALUE.read(node) instanceof Value.MapValue map
                    ? map
                    : new Value.MapValue(new LinkedHashMap<>()));
    public static final Codec<Value.MapValue> REQUIRED_MAP = new Codec<>(VALUE::write, node -> {
        if (VALUE.read(node) instanceof Value.MapValue map) {
            return map;
        }
        throw new IllegalArgumentException("not a mapping: " + node);
    });

    public JsonNode write(T value, Encoding encoding) {
        return writer.apply(value, encoding);
    }

    /** @throws IllegalArgumentException if the node is not a valid value of this type */
    public T read(JsonNode node) {
        return reader.apply(node);
    }

    /** Returns a codec for another type, which is stored as this one. */
    public <U> Codec<U> map(Function<T, U> afterRead, Function<U, T> beforeWrite) {
        return new Codec<>((value, to) -> write(beforeWrite.apply(value), to), reader.andThen(afterRead));
    }

    public Codec<Optional<T>> optional() {
        return new Codec<>(
                (value, to) -> value.isPresent() ? write(value.get(), to) : JSON.missingNode(),
                node -> node.isMissingNode() ? Optional.empty() : Optional.of(read(node)));
    }

    /** Returns a codec that omits this value, and reads an absent field as this value. */
    public Codec<T> orDefault(T absent) {
        return optional()
                .map(read -> read.orElse(absent), value -> Optional.of(value).filter(not(absent::equals)));
    }

    public Codec<List<T>> list() {
        return new Codec<>(
                this::writeList, node -> node.valueStream().map(reader).toList());
    }

    /** Returns a codec for a set, which is stored as an array in this order. */
    public Codec<Set<T>> set(Comparator<T> order) {
        return list().map(TreeSet::new, set -> set.stream().sorted(order).toList());
    }

    /** Returns a codec for a map with values of this type. Its keys are not masked. */
    public Codec<Map<String, T>> byName() {
        return new Codec<>(this::writeMap, this::readMap);
    }

    /** Returns a codec that stores the constants in lower case. */
    public static <E extends Enum<E>> Codec<E> ofEnum(Class<E> type) {
        return UNMASKED.map(
                name -> Enum.valueOf(type, name.toUpperCase(Locale.ROOT)),
                constant -> constant.name().toLowerCase(Locale.ROOT));
    }

    /** @throws IllegalArgumentException if the object has no such string field */
    public static String requireText(JsonNode object, String field) {
        if (!object.path(field).isString()) {
            throw new IllegalArgumentException("missing string field \"" + field + "\"");
        }
        return object.path(field).stringValue();
    }

    private JsonNode writeList(List<T> values, Encoding encoding) {
        ArrayNode array = JSON.arrayNode();
        values.forEach(value -> array.add(write(value, encoding)));
        return array;
    }

    private JsonNode writeMap(Map<String, T> values, Encoding encoding) {
        ObjectNode object = JSON.objectNode();
        values.forEach((name, value) -> object.set(name, write(value, encoding)));
        return object;
    }

    private Map<String, T> readMap(JsonNode object) {
        Map<String, T> values = new LinkedHashMap<>();
        object.forEachEntry((name, value) -> values.put(name, read(value)));
        return values;
    }
}
