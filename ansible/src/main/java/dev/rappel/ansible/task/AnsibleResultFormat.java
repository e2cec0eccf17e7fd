package dev.rappel.ansible.task;

import dev.rappel.ansible.vars.Facts;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.ResultFormat;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Gives registered results the fields that they have in Ansible, and stores facts. */
record AnsibleResultFormat(String module, Optional<Loop> loop, boolean hasFailedWhen, boolean isPolled)
        implements ResultFormat {
    private static final Value TRUE = new Value.Bool(true);
    private static final Value FALSE = new Value.Bool(false);
    private static final Value NO_TRACEBACK = new Value.Text("(traceback unavailable)");

    @Override
    public Value.MapValue ofIteration(Value.MapValue result) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(result.fields());
        if (TRUE.equals(fields.get("skipped")) && fields.containsKey("msg")) {
            fields.putIfAbsent("failed", FALSE); // The module has skipped itself.
        } else if (TRUE.equals(fields.get("skipped"))) {
            fields.putIfAbsent("skip_reason", new Value.Text("Conditional result was False"));
        } else {
            fields.remove("skipped");
            fields.putIfAbsent("failed", FALSE);
            if (isPolled) {
                fields.put("started", TRUE);
                fields.put("finished", TRUE);
            }
            if (hasFailedWhen) {
                fields.putIfAbsent("failed_when_result", fields.get("failed"));
            }
            if (TRUE.equals(fields.get("failed"))) {
                fields.putIfAbsent("exception", NO_TRACEBACK);
            }
        }
        return new Value.MapValue(fields);
    }

    @Override
    public Value.MapValue ofSkipped(Value.MapValue result, String condition) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(result.fields());
        fields.put("false_condition", condition.matches("(?i)false|no|off") ? FALSE : new Value.Text(condition));
        return new Value.MapValue(fields);
    }

    @Override
    public Value.MapValue ofSuppressedFailure(Value.MapValue result) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(result.fields());
        fields.remove("exception");
        fields.put("failed_when_suppressed_exception", NO_TRACEBACK);
        return new Value.MapValue(fields);
    }

    @Override
    public Value.MapValue ofLoop(Value.MapValue result) {
        List<Value.MapValue> iterations = result.fields().get("results") instanceof Value.ListValue(var all)
                ? all.stream().map(Value.MapValue.class::cast).toList()
                : List.of();
        if (iterations.size() == 1 && !iterations.getFirst().fields().containsKey(BuiltInNames.ITEM)) {
            return iterations.getFirst(); // The task was skipped, and its list is undefined.
        }
        SequencedMap<String, Value> fields = new LinkedHashMap<>(result.fields());
        fields.put("results", new Value.ListValue(withLoopVariables(iterations)));
        if (iterations.isEmpty()) {
            fields.put("skipped", TRUE);
            fields.put("skipped_reason", new Value.Text("No items in the list"));
        } else if (iterations.stream().anyMatch(one -> TRUE.equals(one.fields().get("failed")))) {
            fields.put("failed", TRUE);
            fields.put("msg", new Value.Text("One or more items failed"));
        } else {
            fields.put(
                    "msg",
                    new Value.Text(TRUE.equals(fields.get("skipped")) ? "All items skipped" : "All items completed"));
        }
        return new Value.MapValue(fields);
    }

    private List<Value> withLoopVariables(List<Value.MapValue> iterations) {
        List<Value> items = iterations.stream()
                .map(one -> one.fields().getOrDefault(BuiltInNames.ITEM, new Value.Nothing()))
                .toList();
        List<Value> results = new ArrayList<>();
        for (int i = 0; i < iterations.size() && !LoopBreak.isAfterBreak(iterations.get(i)); i++) {
            SequencedMap<String, Value> fields =
                    new LinkedHashMap<>(iterations.get(i).fields());
            fields.remove(BuiltInNames.ITEM);
            fields.putAll(loop.orElseThrow().variables(items, i));
            results.add(new Value.MapValue(fields));
        }
        return results;
    }

    @Override
    public boolean registersInSkippedInclude() {
        return false;
    }

    @Override
    public boolean registersEachIteration() {
        return true;
    }

    @Override
    public boolean countsAttempts() {
        return true;
    }

    @Override
    public Map<String, Value> facts(Value.MapValue result) {
        return Facts.stored(module, result);
    }

    @Override
    public Set<String> factNames() {
        return Facts.namesSetBy(module);
    }

    @Override
    public Set<String> volatileFactNames() {
        return Facts.volatileNamesSetBy(module);
    }
}
