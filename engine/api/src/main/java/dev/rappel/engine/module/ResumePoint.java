package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * What is journalled before an act that must not simply be repeated, such as a reboot. If the run is killed, the resumed call
 * gets the state as {@link ModuleCall#resumed}, and can tell from it what the act has done.
 *
 * @param state must contain no secrets
 * @param timeout how long the act may keep its host unreachable
 */
public record ResumePoint(Map<String, String> state, Duration timeout) implements Effect {
    public ResumePoint {
        state = Map.copyOf(state);
    }

    public Value.MapValue toValue() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        state.forEach((name, text) -> fields.put(name, new Value.Text(text)));
        return new Value.MapValue(fields);
    }
}
