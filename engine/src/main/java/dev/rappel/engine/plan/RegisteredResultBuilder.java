package dev.rappel.engine.plan;

import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Builds the value of {@code register}, in a plan and in a run alike. */
public final class RegisteredResultBuilder {
    private RegisteredResultBuilder() {}

    /** The result of a task that was done, or would be. */
    public static Value.Fields of(Value.Fields result, boolean changed) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(changed));
        fields.put("skipped", new Value.Bool(false));
        fields.putAll(result.fields());
        return new Value.Fields(fields);
    }

    /** The result of a task whose conditions are false. */
    public static Value.Fields skipped() {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(false));
        fields.put("skipped", new Value.Bool(true));
        return new Value.Fields(fields);
    }

    /**
     * The result of a task with a loop: one for each element in {@code results}, with its {@code
     * item}.
     */
    static Value.Fields ofLoop(List<Value.Fields> turns, List<Value> items) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>();
        fields.put("changed", new Value.Bool(turns.stream().anyMatch(t -> isTrue(t, "changed"))));
        fields.put(
                "skipped",
                new Value.Bool(
                        !turns.isEmpty() && turns.stream().allMatch(t -> isTrue(t, "skipped"))));
        List<Value> results = new ArrayList<>();
        for (int i = 0; i < turns.size(); i++) {
            SequencedMap<String, Value> result = new LinkedHashMap<>(turns.get(i).fields());
            if (i < items.size()) {
                result.put(TaskEvaluation.ITEM, items.get(i));
            }
            results.add(new Value.Fields(result));
        }
        fields.put("results", new Value.Items(results));
        return new Value.Fields(fields);
    }

    /** The variables that a task of a module such as set_fact sets. */
    public static List<String> setBy(Task task) {
        return task.module().anyName().isEmpty()
                ? List.of()
                : task.arguments().sequencedKeySet().stream()
                        .filter(name -> task.module().argument(name).isEmpty())
                        .toList();
    }

    private static boolean isTrue(Value.Fields fields, String name) {
        return fields.fields().get(name) instanceof Value.Bool(boolean truth, String _) && truth;
    }
}
