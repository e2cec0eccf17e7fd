package dev.rappel.ansible.modules.systemd;

import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The properties of a unit that an act changes, with their previous values. Ansible returns the status from before the
 * task. The other properties are not journalled, because a unit's environment may hold secrets.
 */
record StatusBefore(Value.MapValue properties) implements Effect {
    /** The field of {@link ModuleCall#done} that holds the properties. */
    static final String FIELD = "status";

    private static final Pattern CHANGING = Pattern.compile(
            "(?:Active|Sub|Load|UnitFile)State|MainPID|Result|NRestarts|InvocationID|ExecMain\\w+|\\w+Timestamp(?:Monotonic)?");

    static StatusBefore of(SequencedMap<String, String> status) {
        ResultBuilder properties = new ResultBuilder();
        status.forEach((name, value) -> {
            if (CHANGING.matcher(name).matches()) {
                properties.put(name, value);
            }
        });
        return new StatusBefore(properties.fields());
    }

    /** Returns the current status, with the properties that the task's acts recorded in place of their new values. */
    static Value.MapValue restore(SequencedMap<String, String> status, Value.MapValue done) {
        SequencedMap<String, Value> fields = new TreeMap<>();
        status.forEach((name, value) -> fields.put(name, new Value.Text(value)));
        if (done.fields().get(FIELD) instanceof Value.MapValue(var before)) {
            fields.keySet().removeIf(CHANGING.asMatchPredicate());
            fields.putAll(before);
        }
        return new Value.MapValue(fields);
    }
}
