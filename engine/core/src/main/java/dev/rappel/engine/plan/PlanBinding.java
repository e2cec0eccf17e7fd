package dev.rappel.engine.plan;

import dev.rappel.engine.text.LocalPaths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a plan's relative paths and host names stood for. Older versions recorded neither.
 *
 * @param directory the absolute working directory
 * @param machines the digest of each host's machine ID, as far as it is known
 * @param inferred by host, the variables that were inferred from it
 * @param extraNames the variables that {@code -e} has set, in any of its forms
 */
public record PlanBinding(
        Optional<String> directory,
        Map<String, String> machines,
        Map<String, Map<String, String>> inferred,
        List<String> extraNames) {
    public static final PlanBinding NONE = new PlanBinding(Optional.empty(), Map.of(), Map.of(), List.of());

    public PlanBinding {
        machines = Collections.unmodifiableMap(new TreeMap<>(machines));
        inferred = Collections.unmodifiableMap(new TreeMap<>(inferred));
    }

    /** Returns the binding of a plan that is being created. */
    public static PlanBinding here(Map<String, String> machines) {
        return new PlanBinding(Optional.of(LocalPaths.directory().toString()), machines, Map.of(), List.of());
    }

    public PlanBinding withInferred(Map<String, Map<String, String>> variables) {
        return new PlanBinding(directory, machines, variables, extraNames);
    }

    public PlanBinding withExtraNames(List<String> names) {
        return new PlanBinding(directory, machines, inferred, names);
    }

    /** Returns the hosts by their inferred variables, each as {@code NAME=VALUE}. */
    public SortedMap<String, List<String>> inferredAssignments() {
        SortedMap<String, List<String>> hosts = new TreeMap<>();
        inferred.forEach((host, variables) ->
                variables.forEach((name, value) -> hosts.computeIfAbsent(name + "=" + value, _ -> new ArrayList<>())
                        .add(host)));
        return hosts;
    }
}
