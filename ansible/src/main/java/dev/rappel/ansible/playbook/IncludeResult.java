package dev.rappel.ansible.playbook;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The value that a dynamic include registers. The include itself stores only its choice, from which a second task derives it.
 *
 * @param fields returns what is particular to the action, for a target; without one, the include's error was ignored
 */
record IncludeResult(String key, boolean hasLoop, BiFunction<Optional<String>, HostScope, Map<String, Value>> fields)
        implements Evaluable {
    private static final Map<String, Value> SKIPPED =
            Map.of("skipped", new Value.Bool(true), "skip_reason", new Value.Text("Conditional result was False"));

    @Override
    public Binding evaluate(HostScope scope) {
        return switch (scope.learned(key).orElse(null)) {
            case null -> new Binding.Known(unchanged(SKIPPED));
            case Binding.Known(Value stored) -> new Binding.Known(ofItems(Selection.items(stored), scope));
            case Binding unknown -> unknown;
        };
    }

    private Value ofItems(List<Selection.Item> items, HostScope scope) {
        List<Value> results = items.stream().map(item -> ofItem(item, scope)).toList();
        if (!hasLoop) {
            return results.isEmpty() ? unchanged(fields.apply(Optional.empty(), scope)) : results.getFirst();
        }
        boolean skipped = items.stream().allMatch(item -> item.target().isEmpty());
        return unchanged(Map.of("results", new Value.ListValue(results), "skipped", new Value.Bool(skipped)));
    }

    private Value ofItem(Selection.Item item, HostScope scope) {
        Map<String, Value> all =
                new HashMap<>(item.target().isPresent() ? fields.apply(item.target(), scope) : SKIPPED);
        all.putAll(item.variables());
        return unchanged(all);
    }

    private static Value unchanged(Map<String, Value> own) {
        SequencedMap<String, Value> result = new LinkedHashMap<>(new TreeMap<>(own));
        result.put("changed", new Value.Bool(false));
        return new Value.MapValue(result);
    }
}
