package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values of templated variables, kept from one evaluation to the next. It holds one value for each host, variable and
 * way of evaluating, and only those of the present play. {@link ScopeValues} decides whether one still holds. Thread-safe.
 */
final class KeptValues {
    /** The system property that makes every evaluation start anew, for comparing the results. */
    static final String OFF = "rappel.variables.uncached";

    /**
     * The conditions of an evaluation that are not among its {@link Inputs}.
     *
     * @param mode everything else that a scope's evaluations depend on
     */
    record Slot(Optional<String> host, List<Object> mode) {}

    /**
     * @param layers those of the scope that has evaluated it
     * @param marks tells another scope what this one knew about the value's origin
     */
    record Entry(Binding value, Inputs inputs, List<Layer> layers, Consumer<HostScope> marks) {}

    /** The {@link Layer#current} form of a group. */
    record Current(LayerGroup source, LayerGroup layers, Inputs inputs) {}

    /** What one slot holds. */
    record Values(
            PlayVariables play, int revision, Map<Object, Entry> entries, AtomicReference<@Nullable Current> current) {}

    private final boolean isOff = Boolean.getBoolean(OFF);
    private final Map<Slot, Values> slots = new ConcurrentHashMap<>();

    /** Returns the modifiable values of a slot, or empty if nothing is kept. */
    Optional<Values> in(Slot slot, PlayVariables play) {
        if (isOff) {
            return Optional.empty();
        }
        int revision = play.playbook().revision();
        return Optional.of(slots.compute(
                slot,
                (_, kept) -> kept != null && kept.play().equals(play) && kept.revision() == revision
                        ? kept
                        : new Values(play, revision, new ConcurrentHashMap<>(), new AtomicReference<>())));
    }
}
