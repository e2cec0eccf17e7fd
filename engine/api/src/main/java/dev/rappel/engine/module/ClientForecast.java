package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * A guard's estimate of what the clients of one cluster will notice during a plan. It never makes a saved
 * plan stale.
 *
 * @param cluster names the service and the cluster
 * @param warning the text of its {@link #note}: what exceeds the operator's limit
 * @param lines the rest; at most three lines with the warning
 * @param figures the estimates, for JSON output
 * @param hazards not stored with the forecast, but among the plan's
 */
public record ClientForecast(
        String cluster, Optional<String> warning, List<String> lines, Value.MapValue figures, List<Hazard> hazards) {
    private static final NoteKind CLIENTS = new NoteKind("client-forecast");

    public ClientForecast {
        lines = List.copyOf(lines);
        hazards = List.copyOf(hazards);
    }

    public ClientForecast(String cluster, Optional<String> warning, List<String> lines, Value.MapValue figures) {
        this(cluster, warning, lines, figures, List.of());
    }

    public Optional<Note> note() {
        return warning.map(CLIENTS::of);
    }

    /** Marks an act that a service's clients may notice although it interrupts no member. */
    public record Noticeable(String service) implements Effect {}

    /**
     * A planned act that a forecast covers.
     *
     * @param interrupted the member that the act's task interrupts, if any
     */
    public record PlannedAct(String host, Act act, Optional<ServiceMember> interrupted) {}
}
