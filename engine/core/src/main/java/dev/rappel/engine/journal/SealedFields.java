package dev.rappel.engine.journal;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.SharedTexts;
import dev.rappel.engine.plan.saved.PrivateContentJson;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.secret.SecretMasker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encrypts the parts of a journal's line that Rappel does not print, and that a resume or a rollback needs: results,
 * the arguments of scripts, and private content. They move to the field {@code sealed}, by their JSON pointers. What
 * takes their place still decodes, so that a journal can be reported without its key.
 */
final class SealedFields {
    private static final String SEALED = "sealed";
    private static final JsonNode MASK = Codec.JSON.stringNode(SecretMasker.MASK);

    /** Not shared with the readable part of a line, which must decode without the key. */
    private final SharedTexts texts = new SharedTexts(_ -> true);

    private final GrowingFacts facts = new GrowingFacts();
    private boolean isSharing = true;

    /** Later lines must not refer to the texts of one that could not be written. */
    void stopSharing() {
        isSharing = false;
    }

    /** Takes the lines of one journal, in order. */
    void seal(ObjectNode line, DigestKey key) {
        ObjectNode sealed = Codec.JSON.objectNode();
        extract(line, "", sealed);
        if (!sealed.isEmpty()) {
            if (isSharing) {
                facts.pack(hostOf(line), sealed);
                texts.pack(sealed);
            }
            line.put(SEALED, key.sealer().seal(sealed.toString()));
        }
    }

    private static String hostOf(JsonNode line) {
        return line.path("host").asString("");
    }

    private static void extract(JsonNode node, String pointer, ObjectNode sealed) {
        if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                extract(node.get(i), pointer + "/" + i, sealed);
            }
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            JsonNode value = field.getValue();
            JsonNode standIn = standIn(node, field.getKey(), value);
            if (!standIn.equals(value)) {
                sealed.set(pointer + "/" + field.getKey(), value);
                field.setValue(standIn);
            } else if (value.isContainer()) {
                extract(value, pointer + JsonPointer.empty().appendProperty(field.getKey()), sealed);
            }
        }
    }

    /** Returns the value itself if it stays readable. A mask keeps a step from being run without its arguments. */
    private static JsonNode standIn(JsonNode parent, String name, JsonNode value) {
        return switch (name) {
            case "result" -> value.isString() ? MASK : flagsOf(value);
            case "facts", "done", "checkpoint", "environment" -> flagsOf(value);
            case "parameters" ->
                value.isEmpty() ? value : Codec.JSON.arrayNode().add(MASK);
            case "text" -> isPrinted(parent) ? value : MASK;
            // Whatever its act's mark: one that a resume copies from an earlier format has none.
            case "difference" ->
                value.isObject() ? Codec.JSON.objectNode().set("before", MASK).set("after", MASK) : value;
            case "details" -> parent.has(PrivateContentJson.FIELD) ? flagsOf(value) : value;
            default -> value;
        };
    }

    /** Tells a message that every run prints from one that needs {@code -v}, and from the content of an upload. */
    private static boolean isPrinted(JsonNode withText) {
        return withText.has("event") && withText.path("verbosity").asInt(0) == 0;
    }

    /** Keeps fields such as {@code changed} and {@code failed}, which the state of a run depends on. */
    private static JsonNode flagsOf(JsonNode value) {
        if (!value.isObject()) {
            return value;
        }
        ObjectNode flags = Codec.JSON.objectNode();
        value.propertyStream()
                .filter(field -> field.getValue().isBoolean())
                .forEach(field -> flags.set(field.getKey(), field.getValue()));
        return flags;
    }

    /** Restores a line with the first key that fits, and returns whether it is now complete. */
    boolean open(JsonNode line, List<DigestKey> keys) {
        if (!line.has(SEALED)) {
            return true;
        }
        for (DigestKey key : keys) {
            Optional<String> opened = key.sealer().open(line.get(SEALED).asString(""));
            if (opened.isPresent()) {
                ObjectNode sealed = JsonMapper.shared().readTree(opened.get()).asObject();
                texts.unpack(sealed);
                facts.unpack(hostOf(line), sealed);
                sealed.forEachEntry((path, value) -> {
                    JsonPointer pointer = JsonPointer.compile(path);
                    line.withObject(pointer.head()).set(pointer.last().getMatchingProperty(), value);
                });
                return true;
            }
        }
        return false;
    }
}
