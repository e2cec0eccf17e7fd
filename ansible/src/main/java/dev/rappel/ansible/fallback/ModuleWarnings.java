package dev.rappel.ansible.fallback;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the {@code warnings} and {@code deprecations} in a module's result. */
final class ModuleWarnings {
    private ModuleWarnings() {}

    /** Returns one line for each; empty if there are none. */
    static Optional<Value> of(Value.MapValue result) {
        String text = Stream.concat(
                        lines(result, "warnings", "warning: "), lines(result, "deprecations", "deprecated: "))
                .collect(Collectors.joining("\n"));
        return text.isEmpty() ? Optional.empty() : Optional.of(new Value.Text(text));
    }

    private static Stream<String> lines(Value.MapValue result, String field, String label) {
        List<Value> items = result.fields().get(field) instanceof Value.ListValue(var all) ? all : List.of();
        return items.stream()
                .map(item -> item instanceof Value.MapValue(var fields) ? fields.getOrDefault("msg", item) : item)
                .map(message -> label + (message instanceof Value.Text(String text) ? text : Value.Secret.MASK));
    }
}
