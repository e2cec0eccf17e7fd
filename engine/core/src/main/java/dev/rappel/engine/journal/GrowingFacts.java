package dev.rappel.engine.journal;

import dev.rappel.engine.json.Codec;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores only the new elements of a list or mapping that a loop appends to. The sealed part of a line names such facts
 * in the field {@code extends}. An instance either packs or unpacks the lines of one journal, in order.
 */
final class GrowingFacts {
    private static final String EXTENDS = "extends";

    /** Where the {@link SealedFields} of a result have the facts. */
    private static final List<String> PLACES = List.of("/~1facts", "/~1result/ansible_facts");

    private record Fact(String host, String place, String name) {}

    private final Map<Fact, JsonNode> latest = new HashMap<>();

    void pack(String host, ObjectNode sealed) {
        for (String place : PLACES) {
            for (Map.Entry<String, JsonNode> fact : sealed.at(place).properties()) {
                JsonNode value = fact.getValue();
                JsonNode earlier = latest.put(new Fact(host, place, fact.getKey()), value);
                if (earlier != null && startsWith(value, earlier)) {
                    sealed.withObjectProperty(EXTENDS).withObjectProperty(place).put(fact.getKey(), true);
                    value = withoutFirst(earlier.size(), value);
                }
                // The caller goes on to modify the tree.
                fact.setValue(value.deepCopy());
            }
        }
    }

    /** @throws IllegalArgumentException if a fact extends one that no earlier line has */
    void unpack(String host, ObjectNode sealed) {
        JsonNode extended = sealed.path(EXTENDS);
        sealed.remove(EXTENDS);
        for (String place : PLACES) {
            for (Map.Entry<String, JsonNode> fact : sealed.at(place).properties()) {
                Fact key = new Fact(host, place, fact.getKey());
                if (extended.path(place).has(fact.getKey())) {
                    fact.setValue(joined(latest.getOrDefault(key, Codec.JSON.missingNode()), fact.getValue()));
                }
                latest.put(key, fact.getValue());
            }
        }
    }

    private static boolean startsWith(JsonNode value, JsonNode earlier) {
        if (earlier.isEmpty() || value.getNodeType() != earlier.getNodeType() || value.size() < earlier.size()) {
            return false;
        }
        Iterator<String> names = value.propertyNames().iterator();
        Iterator<JsonNode> elements = value.iterator();
        return earlier.propertyNames().stream().allMatch(name -> name.equals(names.next()))
                && earlier.valueStream().allMatch(element -> isSame(element, elements.next()));
    }

    /** Unlike {@code equals}, this minds the order of a mapping's keys. */
    private static boolean isSame(JsonNode one, JsonNode other) {
        return one.isEmpty() ? one.equals(other) : one.size() == other.size() && startsWith(one, other);
    }

    private static JsonNode withoutFirst(int count, JsonNode value) {
        if (value.isArray()) {
            return Codec.JSON.arrayNode().addAll(value.valueStream().skip(count).toList());
        }
        ObjectNode rest = Codec.JSON.objectNode();
        value.propertyStream().skip(count).forEach(field -> rest.set(field.getKey(), field.getValue()));
        return rest;
    }

    private static JsonNode joined(JsonNode earlier, JsonNode rest) {
        if (earlier instanceof ArrayNode first && rest instanceof ArrayNode second) {
            return Codec.JSON.arrayNode().addAll(first).addAll(second);
        }
        if (earlier instanceof ObjectNode first && rest instanceof ObjectNode second) {
            return Codec.JSON.objectNode().setAll(first).setAll(second);
        }
        throw new IllegalArgumentException("a fact extends one that is not recorded");
    }
}
