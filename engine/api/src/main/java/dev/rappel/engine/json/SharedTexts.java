package dev.rappel.engine.json;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the long texts of a document as differences from earlier ones, so that an edit of a file costs about as much
 * as its diff, and a script is stored once.
 *
 * <p>The distinct long texts are numbered in document order. One that shares lines with earlier ones becomes {@code
 * {"$text": [part, …]}}, where a part is a string or the range {@code [number, start, end]} of an earlier text. Lines
 * are never split, so every seal occurs whole.
 *
 * <p>An instance either packs or unpacks one document, whose parts it must be given in order. Not thread-safe.
 */
public final class SharedTexts {
    private static final String TAG = "$text";

    /** Part of the stored format, as it decides which texts are numbered. */
    private static final int MIN_LENGTH = 512;

    /** A shorter range takes more space than its text. */
    private static final int MIN_RANGE = 24;

    private record Position(int text, int offset) {}

    private final Predicate<String> fields;
    private final List<String> texts = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    /** For the hash of a line, its first position in the latest text that has it. */
    private final Map<Integer, Position> lines = new HashMap<>();

    /** @param fields selects the fields whose texts are shared, by name */
    public SharedTexts(Predicate<String> fields) {
        this.fields = fields;
    }

    /** Replaces the texts in a tree. */
    public void pack(JsonNode tree) {
        if (tree instanceof ArrayNode) {
            tree.forEach(this::pack);
        }
        for (Map.Entry<String, JsonNode> field : tree.properties()) {
            JsonNode value = field.getValue();
            if (isShared(field)) {
                field.setValue(packed(value.stringValue()));
            } else if (value.isContainer()) {
                pack(value);
                if (fields.test(field.getKey()) && value.has(TAG)) {
                    // A user's mapping that looks like a packed text.
                    field.setValue(Codec.JSON.objectNode().set(TAG, value));
                }
            }
        }
    }

    /**
     * Restores the texts in a tree. Equal ones become one string.
     *
     * @throws IllegalArgumentException if a range is not within an earlier text
     */
    public void unpack(JsonNode tree) {
        if (tree instanceof ArrayNode) {
            tree.forEach(this::unpack);
        }
        for (Map.Entry<String, JsonNode> field : tree.properties()) {
            JsonNode value = field.getValue();
            JsonNode tagged = fields.test(field.getKey()) ? value.path(TAG) : Codec.JSON.missingNode();
            if (isShared(field)) {
                field.setValue(Codec.JSON.stringNode(remember(value.stringValue())));
            } else if (tagged.isArray()) {
                field.setValue(Codec.JSON.stringNode(remember(joined(tagged))));
            } else if (tagged.isObject()) {
                field.setValue(tagged);
                unpack(tagged);
            } else if (value.isContainer()) {
                unpack(value);
            }
        }
    }

    private boolean isShared(Map.Entry<String, JsonNode> field) {
        return field.getValue().isString()
                && field.getValue().stringValue().length() >= MIN_LENGTH
                && fields.test(field.getKey());
    }

    private String remember(String text) {
        Integer known = numbers.putIfAbsent(text, texts.size());
        if (known != null) {
            return texts.get(known);
        }
        texts.add(text);
        return text;
    }

    private JsonNode packed(String text) {
        ObjectNode packed = Codec.JSON.objectNode();
        ArrayNode parts = packed.putArray(TAG);
        Integer known = numbers.get(text);
        if (known != null) {
            parts.addArray().add(known).add(0).add(text.length());
            return packed;
        }
        int stored = 0;
        int start = 0;
        while (start < text.length()) {
            Position earlier = lines.get(hash(text, start));
            int length = earlier == null ? 0 : commonLines(text, start, earlier);
            if (earlier == null || length < MIN_RANGE) {
                start = lineEnd(text, start);
                continue;
            }
            if (stored < start) {
                parts.add(text.substring(stored, start));
            }
            parts.addArray().add(earlier.text()).add(earlier.offset()).add(earlier.offset() + length);
            start += length;
            stored = start;
        }
        if (stored < text.length()) {
            parts.add(text.substring(stored));
        }
        index(text);
        return stored == 0 ? Codec.JSON.stringNode(text) : packed;
    }

    private void index(String text) {
        int number = texts.size();
        String _ = remember(text);
        for (int start = 0; start < text.length(); start = lineEnd(text, start)) {
            lines.merge(hash(text, start), new Position(number, start), (old, now) -> old.text() == number ? old : now);
        }
    }

    /** Returns the length of the whole lines that are the same at both places. */
    private int commonLines(String text, int start, Position earlier) {
        String other = texts.get(earlier.text());
        int end = start;
        while (end < text.length()) {
            int next = lineEnd(text, end);
            if (!text.regionMatches(end, other, earlier.offset() + end - start, next - end)) {
                break;
            }
            end = next;
        }
        return end - start;
    }

    private static int hash(String text, int start) {
        return text.substring(start, lineEnd(text, start)).hashCode();
    }

    private static int lineEnd(String text, int start) {
        int newline = text.indexOf('\n', start);
        return newline < 0 ? text.length() : newline + 1;
    }

    private String joined(JsonNode parts) {
        List<String> pieces = parts.valueStream()
                .map(part -> part.isString() ? part.stringValue() : range(part))
                .toList();
        return pieces.size() == 1 ? pieces.getFirst() : String.join("", pieces);
    }

    private String range(JsonNode range) {
        try {
            return texts.get(range.path(0).intValue(-1))
                    .substring(range.path(1).intValue(-1), range.path(2).intValue(-1));
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("no earlier text has the range " + range, e);
        }
    }
}
