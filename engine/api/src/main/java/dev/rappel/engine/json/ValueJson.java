package dev.rappel.engine.json;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.engine.value.YamlScalarRules;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Serializes values as JSON. Strings, integers, booleans, lists and maps use their JSON types;
 * other types become an object tagged with a field whose name starts with {@code $}. A secret is
 * written as {@code {"$secret": true}} and read back as an empty secret.
 */
public final class ValueJson {
    private static final String SECRET = "$secret";
    private static final String FIELDS = "$fields";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final ValueJson UNMASKED = new ValueJson(new KnownSecrets());
    private final KnownSecrets secrets;

    /**
     * @param secrets the strings to mask even in values that are not typed as secret
     */
    public ValueJson(KnownSecrets secrets) {
        this.secrets = secrets;
    }

    public JsonNode write(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text(text);
            case Value.Int(long _, String written)
            when written.contains(SecretMasker.MASK) -> tagged("$whole", secrets.mask(written));
            case Value.Int(long number, String written) ->
                Long.toString(number).equals(written)
                        ? LongNode.valueOf(number)
                        : tagged("$whole", written).put("number", number);
            case Value.Bool(boolean truth, String written) ->
                Boolean.toString(truth).equals(written)
                        ? BooleanNode.valueOf(truth)
                        : tagged("$bool", written).put("truth", truth);
            case Value.Decimal(double _, String written) -> tagged("$decimal", written);
            case Value.Time(var _, String written) -> tagged("$time", written);
            case VersionNumber version -> tagged("$version", version.written());
            case DataSize size -> tagged("$size", size.written());
            case FileMode mode -> tagged("$mode", mode.written());
            case Value.Nothing() -> NullNode.instance;
            case Value.Secret _ -> JSON.objectNode().put(SECRET, true);
            case Value.ListValue(List<Value> items) -> {
                ArrayNode list = JSON.arrayNode();
                items.forEach(i -> list.add(write(i)));
                yield list;
            }
            case Value.MapValue fields -> fields(fields);
        };
    }

    /** Formats a value for people: indented, and without type tags. */
    public String display(Value value) {
        return write(UntypedDecoder.map(value, ValueJson::untagged)).toPrettyString();
    }

    private static Value untagged(Value leaf) {
        return switch (leaf) {
            case Value.Int(long number, String _) -> new Value.Int(number);
            case Value.Bool(boolean truth, String _) -> new Value.Bool(truth);
            case Value.Scalar scalar -> new Value.Text(scalar.written());
            case Value.Secret _ -> new Value.Text(Value.Secret.MASK);
            default -> leaf;
        };
    }

    /** Serializes a value with its secrets, as input for a keyed digest. */
    public static String revealing(Value value) {
        return UNMASKED.write(SecretTexts.reveal(value)).toString();
    }

    public StringNode text(String text) {
        return StringNode.valueOf(secrets.mask(text));
    }

    /** Serializes the content of a file, in which the values of keys with secret names are masked too. */
    public JsonNode content(Value content) {
        return content instanceof Value.Text(String text)
                ? StringNode.valueOf(secrets.maskContent(text))
                : write(content);
    }

    /** Masks a secret that only its name gives away, because it is short or a number. */
    private JsonNode entry(String name, Value value) {
        Optional<JsonNode> masked = switch (value) {
            case Value.Text(String text) -> secrets.maskEntry(name, text).map(StringNode::valueOf);
            case Value.Int number -> secrets.maskEntry(name, number.written()).map(mask -> tagged("$whole", mask));
            default -> Optional.empty();
        };
        return masked.orElseGet(() -> write(value));
    }

    /** Restores the known secrets in all strings and field names of a document that was written with seals. */
    public static JsonNode unseal(JsonNode node, KnownSecrets secrets) {
        return switch (node) {
            case StringNode text -> StringNode.valueOf(secrets.unseal(text.stringValue()));
            case ArrayNode array -> {
                ArrayNode copy = array.arrayNode();
                array.forEach(element -> copy.add(unseal(element, secrets)));
                yield copy;
            }
            case ObjectNode object -> {
                ObjectNode copy = object.objectNode();
                object.forEachEntry((name, value) -> copy.set(secrets.unseal(name), unseal(value, secrets)));
                yield copy;
            }
            default -> node;
        };
    }

    private ObjectNode fields(Value.MapValue fields) {
        ObjectNode object = JSON.objectNode();
        fields.fields().forEach((name, value) -> object.set(secrets.mask(name), entry(name, value)));
        boolean tagged = fields.fields().keySet().stream().anyMatch(n -> n.startsWith("$"));
        return tagged ? JSON.objectNode().set(FIELDS, object) : object;
    }

    private static ObjectNode tagged(String tag, String written) {
        return JSON.objectNode().put(tag, written);
    }

    /**
     * @throws IllegalArgumentException if the node was not produced by {@link #write}
     */
    public static Value read(JsonNode node) {
        if (node.isString()) {
            return new Value.Text(node.stringValue());
        }
        if (node.isIntegralNumber()) {
            return new Value.Int(node.longValue(0));
        }
        if (node.isBoolean()) {
            return new Value.Bool(node.booleanValue(false));
        }
        if (node.isNull()) {
            return new Value.Nothing();
        }
        if (node.isArray()) {
            return new Value.ListValue(node.valueStream().map(ValueJson::read).toList());
        }
        if (!node.isObject()) {
            throw new IllegalArgumentException("not a value: " + node.getNodeType());
        }
        return object(node);
    }

    private static Value object(JsonNode node) {
        String first = node.isEmpty() ? "" : node.propertyNames().iterator().next();
        String written = node.path(first).asString("");
        return switch (first) {
            case SECRET -> new Value.Secret(new Value.Nothing());
            case FIELDS -> plain(node.get(FIELDS));
            // A number that was masked has only its text.
            case "$whole" ->
                new Value.Int(node.path("number").asLong(node.path(first).asLong(0)), written);
            case "$bool" -> new Value.Bool(node.path("truth").booleanValue(false), written);
            case "$decimal" ->
                new Value.Decimal(
                        YamlScalarRules.parseInteger(written)
                                .map(BigInteger::doubleValue)
                                .orElseGet(() -> Double.parseDouble(written)),
                        written);
            case "$time" -> new Value.Time(DurationText.parse(written).orElseThrow(() -> malformed(node)), written);
            case "$version" -> VersionNumber.parse(written).orElseThrow(() -> malformed(node));
            case "$size" -> DataSize.parse(written).orElseThrow(() -> malformed(node));
            case "$mode" -> FileMode.parse(written).orElseThrow(() -> malformed(node));
            default -> plain(node);
        };
    }

    private static Value.MapValue plain(JsonNode node) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        node.properties().forEach(f -> fields.put(f.getKey(), read(f.getValue())));
        return new Value.MapValue(fields);
    }

    private static IllegalArgumentException malformed(JsonNode node) {
        return new IllegalArgumentException("not a value: " + node);
    }
}
