package dev.rappel.engine.plan;

import dev.rappel.engine.text.LocalPaths;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a plan's relative paths and host names stood for. Older versions recorded neither.
 *
 * @param directory the absolute working directory
 * @param machines the digest of each host's machine ID, as far as it is known
 */
public record PlanBinding(Optional<String> directory, Map<String, String> machines) {
    public static final PlanBinding NONE = new PlanBinding(Optional.empty(), Map.of());

    public PlanBinding {
        machines = Collections.unmodifiableMap(new TreeMap<>(machines));
    }

    /** Returns the binding of a plan that is being created. */
    public static PlanBinding here(Map<String, String> machines) {
        return new PlanBinding(Optional.of(LocalPaths.directory().toString()), machines);
    }
}
