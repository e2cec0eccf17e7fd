package dev.rappel.engine.value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts between playbook values and JSON. */
public final class JsonValues {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private JsonValues() {}

    /** Parses the first JSON value of a text; returns {@code Value.Nothing} if it is invalid. */
    public static Value read(String text) {
        return parse(text, JsonMapper.shared().reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS))
                .orElseGet(Value.Nothing::new);
    }

    /** Parses a text that is exactly one JSON value; returns empty for any other text. */
    public static Optional<Value> parse(String text) {
        return parse(text, JsonMapper.shared().reader());
    }

    private static Optional<Value> parse(String text, ObjectReader reader) {
        try {
            JsonNode node = reader.readTree(text);
            return node.isMissingNode() ? Optional.empty() : Optional.of(value(node));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    public static Value value(JsonNode node) {
        if (node.isObject()) {
            SequencedMap<String, Value> fields = new LinkedHashMap<>();
            node.properties().forEach(f -> fields.put(f.getKey(), value(f.getValue())));
            return new Value.MapValue(fields);
        }
        if (node.isArray()) {
            return new Value.ListValue(StreamSupport.stream(node.spliterator(), false)
                    .map(JsonValues::value)
                    .toList());
        }
        if (node.isBoolean()) {
            return new Value.Bool(node.booleanValue(false));
        }
        if (node.isNumber()) {
            if (!node.isIntegralNumber()) {
                return new Value.Decimal(node.doubleValue(0));
            }
            return Value.whole(node.bigIntegerValue());
        }
        return node.isString() ? new Value.Text(node.stringValue()) : new Value.Nothing();
    }

    /** Serializes a value as JSON, revealing its secrets. */
    public static String write(Value value) {
        return node(value).toString();
    }

    /** Converts a value, revealing its secrets. */
    public static JsonNode node(Value value) {
        return switch (value) {
            case Value.Int(long number, String _) -> JSON.numberNode(number);
            case Value.Decimal decimal
            when decimal.isLongWhole() -> JSON.numberNode(decimal.longWhole().orElseThrow());
            case Value.Decimal(double number, String _) -> JSON.numberNode(number);
            case Value.Bool(boolean truth, String _) -> JSON.booleanNode(truth);
            case Value.Nothing() -> JSON.nullNode();
            case Value.Secret hidden -> node(hidden.reveal());
            case Value.ListValue(List<Value> items) -> {
                ArrayNode list = JSON.arrayNode();
                items.forEach(i -> list.add(node(i)));
                yield list;
            }
            case Value.MapValue(var fields) -> {
                ObjectNode object = JSON.objectNode();
                fields.forEach((name, field) -> object.set(name, node(field)));
                yield object;
            }
            case Value.Scalar scalar -> JSON.stringNode(scalar.written());
        };
    }
}
