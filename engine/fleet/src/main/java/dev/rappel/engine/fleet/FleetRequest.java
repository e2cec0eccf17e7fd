package dev.rappel.engine.fleet;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.QuantityText;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a fleet run or a saved fleet plan is about.
 *
 * @param plan a plan without plays, whose request covers the whole inventory and has absolute paths
 * @param each {@code --each}
 * @param clusters the names of the clusters, in the inventory's order
 */
public record FleetRequest(Plan plan, String each, List<String> clusters) {
    public FleetRequest {
        clusters = List.copyOf(clusters);
    }

    /** Returns the arguments that repeat this request, unquoted. */
    public List<String> arguments() {
        return Stream.concat(plan.request().arguments().stream(), Stream.of("--each", each))
                .toList();
    }

    /** Summarizes the request in one line. */
    public String line() {
        return plan.request().line() + "   " + QuantityText.count(clusters.size(), "cluster");
    }
}
