package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * A guard's estimate of what the clients of one cluster will notice during a plan. It is only displayed: it never
 * blocks a plan, or makes a saved one stale.
 *
 * @param cluster names the service and the cluster
 * @param warning what exceeds the operator's limit
 * @param lines the rest; at most three lines with the warning
 * @param figures the estimates, for JSON output
 */
public record ClientForecast(String cluster, Optional<String> warning, List<String> lines, Value.MapValue figures) {
    public ClientForecast {
        lines = List.copyOf(lines);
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
