package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Builds the value of {@code register}, for both planning and running. */
public final class RegisteredResultBuilder {
    private RegisteredResultBuilder() {}

    /** Returns the actual or predicted result of a task that is not skipped. */
    public static Value.MapValue of(Value.MapValue result, boolean changed) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(changed));
        fields.put("skipped", new Value.Bool(false));
        fields.putAll(result.fields());
        return new Value.MapValue(fields);
    }

    /** The result of a task whose conditions are false. */
    public static Value.MapValue skipped() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(false));
        fields.put("skipped", new Value.Bool(true));
        return new Value.MapValue(fields);
    }

    /** The result of a task that is skipped because of this condition, in the task's format. */
    public static Value.MapValue skipped(Task task, String condition) {
        return task.results().format().ofSkipped(skipped(), condition);
    }

    /**
     * Returns the result of a loop: {@code results} has one entry per iteration, with its {@code
     * item}.
     */
    static Value.MapValue ofLoop(List<Value.MapValue> iterations, List<Value> items) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(iterations.stream().anyMatch(t -> isTrue(t, "changed"))));
        fields.put(
                "skipped",
                new Value.Bool(!iterations.isEmpty() && iterations.stream().allMatch(t -> isTrue(t, "skipped"))));
        List<Value> results = new ArrayList<>();
        for (int i = 0; i < iterations.size(); i++) {
            SequencedMap<String, Value> result =
                    new LinkedHashMap<>(iterations.get(i).fields());
            if (i < items.size()) {
                result.put(BuiltInNames.ITEM, items.get(i));
            }
            results.add(new Value.MapValue(result));
        }
        fields.put("results", new Value.ListValue(results));
        return new Value.MapValue(fields);
    }

    /** Returns the result of a module that has failed, for a task that tolerates failure. */
    public static Value.MapValue failed(String message) {
        return failed(message, ModuleCall.nothing());
    }

    /** @param known the fields that the module has returned nevertheless */
    public static Value.MapValue failed(String message, Value.MapValue known) {
        return with(with(of(known, false), "failed", new Value.Bool(true)), "msg", new Value.Text(message));
    }

    /** Adds the field {@code failed}, which every native result has. Journals store it only where it is true. */
    static Value.MapValue withFailed(Value.MapValue result, List<Value.MapValue> iterations) {
        return with(
                result,
                ResultJudge.FAILED,
                new Value.Bool(iterations.stream().anyMatch(one -> isTrue(one, ResultJudge.FAILED))));
    }

    /** Returns a copy with one field added or replaced. */
    public static Value.MapValue with(Value.MapValue result, String name, Value value) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(result.fields());
        fields.put(name, value);
        return new Value.MapValue(fields);
    }

    public static boolean isTrue(Value.MapValue fields, String name) {
        return fields.fields().get(name) instanceof Value.Bool(boolean truth, String _) && truth;
    }
}
