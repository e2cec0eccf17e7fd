package dev.rappel.engine.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Simplifies a scenario for as long as it still violates an invariant. */
record Shrinker(Invariant invariant, Simulation.Search search, Path directory) {
    /** How many resumed runs a simpler scenario gets to show the violation. */
    private static final int MAX_TRIALS = 60;

    /** Returns a report with the simplest scenario found and a trace that violates the invariant. */
    String shrink(Scenario scenario, Invariant.Violation violation) throws InterruptedException, IOException {
        List<Scenario> candidates = scenario.simplifications().toList();
        for (int i = 0; i < candidates.size(); i++) {
            Optional<Invariant.Violation> found = violation(candidates.get(i));
            if (found.isPresent()) {
                scenario = candidates.get(i);
                violation = found.get();
                // The earlier simplifications have not helped, and are unlikely to now.
                candidates = scenario.simplifications().toList();
                i--;
            }
        }
        return "%s is violated; repeat with -Dsimulation.seeds=%d\n%s\n%s\n%s\n"
                .formatted(invariant, scenario.seed(), violation.details(), scenario, violation.trace());
    }

    private Optional<Invariant.Violation> violation(Scenario scenario) throws InterruptedException, IOException {
        try {
            return search.run(
                            scenario,
                            directory,
                            result -> result.trials() >= MAX_TRIALS
                                    || result.violationOf(invariant).isPresent())
                    .violationOf(invariant);
        } catch (EngineAdapter.InvalidPlaybookException e) {
            return Optional.empty();
        }
    }
}
