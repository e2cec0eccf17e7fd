package dev.rappel.engine.json;

import com.google.common.collect.Maps;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Stores a record as a JSON object, by matching its components with the declared fields by name. */
final class RecordCodec<R extends Record> {
    private record Binding(StoredField field, Class<?> type, Function<Object, Object> getter, Codec<Object> codec) {}

    private final Schema schema;
    private final Constructor<R> constructor;
    private final List<Binding> componentOrder = new ArrayList<>();
    private final List<Binding> storedOrder = new ArrayList<>();

    RecordCodec(Schema schema, Class<R> type, List<StoredField> fields) {
        this.schema = schema;
        Map<String, RecordComponent> components =
                Maps.uniqueIndex(List.of(type.getRecordComponents()), RecordComponent::getName);
        List<String> declared = fields.stream()
                .filter(field -> !field.derived)
                .map(field -> field.component)
                .toList();
        if (declared.size() != components.size() || !declared.containsAll(components.keySet())) {
            throw new IllegalStateException(type + " has " + components.keySet() + ", but declares " + declared);
        }
        Map<String, Binding> bindings = new HashMap<>();
        for (StoredField field : fields) {
            if (field.derived) {
                storedOrder.add(new Binding(field, type, Function.identity(), schema.codec(type, field)));
            } else {
                storedOrder.add(bind(field, Objects.requireNonNull(components.get(field.component))));
                bindings.put(field.component, storedOrder.getLast());
            }
        }
        components.keySet().forEach(name -> componentOrder.add(bindings.get(name)));
        Class<?>[] parameters = componentOrder.stream().map(Binding::type).toArray(Class<?>[]::new);
        constructor = reflect(() -> type.getDeclaredConstructor(parameters));
        constructor.setAccessible(true);
    }

    private Binding bind(StoredField field, RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        Codec<Object> codec = schema.codec(component.getGenericType(), field);
        return new Binding(field, component.getType(), record -> reflect(() -> accessor.invoke(record)), codec);
    }

    JsonNode write(R record, Encoding encoding) {
        ObjectNode object = Codec.JSON.objectNode();
        for (Binding binding : storedOrder) {
            StoredField field = binding.field;
            if (field.journalOnly && !encoding.journal()) {
                continue;
            }
            JsonNode node = binding.codec.write(binding.getter.apply(record), encoding);
            if (field.inline) {
                node.forEachEntry(object::set);
            } else if (!node.isMissingNode() && !(field.omitEmpty && isEmpty(node))) {
                object.set(field.name, node);
            }
        }
        return object;
    }

    private static boolean isEmpty(JsonNode node) {
        return node.isBoolean() ? !node.booleanValue(false) : node.isContainer() && node.isEmpty();
    }

    R read(JsonNode object) {
        Object[] arguments =
                componentOrder.stream().map(binding -> read(binding, object)).toArray();
        return reflect(() -> constructor.newInstance(arguments));
    }

    private Object read(Binding binding, JsonNode object) {
        StoredField field = binding.field;
        if (!object.has(field.name) && field.fallback != null) {
            return field.fallback.apply(object);
        }
        if (!object.has(field.name) && binding.type == Optional.class) {
            return Optional.empty();
        }
        Object value = binding.codec.read(field.inline ? object : object.path(field.name));
        boolean isText =
                value instanceof String || (value instanceof Optional<?> o && o.orElse(null) instanceof String);
        if (isText && !field.inline && schema.isStrict()) {
            Codec.requireText(object, field.name);
        }
        return value;
    }

    private interface Reflective<T> {
        T call() throws ReflectiveOperationException;
    }

    /** Rethrows what a record's constructor has thrown, which is how it rejects invalid input. */
    private static <T> T reflect(Reflective<T> action) {
        try {
            return action.call();
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }
}
