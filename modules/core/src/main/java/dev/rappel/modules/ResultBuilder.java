package dev.rappel.modules;

import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Builds the fields of a task's result. */
public final class ResultBuilder {
    private final SequencedMap<String, Value> fields = new LinkedHashMap<>();

    public ResultBuilder put(String name, Value value) {
        fields.put(name, value);
        return this;
    }

    public ResultBuilder put(String name, String text) {
        return put(name, new Value.Text(text));
    }

    public ResultBuilder put(String name, long number) {
        return put(name, new Value.Int(number));
    }

    public ResultBuilder put(String name, boolean truth) {
        return put(name, new Value.Bool(truth));
    }

    public ResultBuilder put(String name, List<String> texts) {
        return put(
                name,
                new Value.ListValue(texts.stream().<Value>map(Value.Text::new).toList()));
    }

    /** Adds a duration in seconds, with millisecond precision. */
    public ResultBuilder seconds(String name, Duration time) {
        return put(name, new Value.Decimal(time.toMillis() / 1000.0));
    }

    public Value.MapValue fields() {
        return new Value.MapValue(fields);
    }

    /** Returns a field of an earlier result, or {@code other} if it is missing. */
    public static Value field(Value.MapValue given, String name, Value other) {
        return given.fields().getOrDefault(name, other);
    }
}
