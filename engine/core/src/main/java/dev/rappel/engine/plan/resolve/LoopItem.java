package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.secret.DigestKey;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The position and the identity of an iteration in its loop.
 *
 * @param identity the keyed digest of the item, and the number of equal items before it
 */
record LoopItem(int index, String identity) {
    /** The only iteration of a task without a loop. */
    static final LoopItem NONE = new LoopItem(0, "");

    static List<LoopItem> of(Value.ListValue items, DigestKey key) {
        Map<String, Integer> seen = new HashMap<>();
        List<LoopItem> all = new ArrayList<>();
        for (Value item : items.items()) {
            String digest = key.digest(ValueJson.revealing(item));
            all.add(new LoopItem(all.size(), digest + "/" + seen.merge(digest, 1, Integer::sum)));
        }
        return all;
    }
}
