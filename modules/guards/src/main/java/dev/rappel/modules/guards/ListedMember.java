package dev.rappel.modules.guards;

import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A member as a probe has printed it.
 *
 * @param keys its declared keys, and its address
 * @param answers whether any of them is an answer
 */
record ListedMember(String name, SequencedMap<String, Value> keys, boolean answers) {

    Optional<String> address() {
        return keys.get("address") instanceof Value.Text(String address) ? Optional.of(address) : Optional.empty();
    }

    /** Returns the fields that expressions see. */
    SequencedMap<String, Value> fields() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(keys);
        fields.put("name", new Value.Text(name));
        fields.put("answers", new Value.Bool(answers));
        return fields;
    }
}
