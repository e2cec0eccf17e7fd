package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.fleet.Rollout;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Displays a fleet command. Its methods are called from the threads of several clusters. */
interface FleetView extends Rollout.Listener, AutoCloseable {
    /** @param warnings those that the command has printed so far */
    static FleetView of(CommandOutput output, ConnectingCommandOptions options, List<Diagnostic> warnings) {
        return output.json() ? new FleetJsonView(output) : new FleetTextView(output, options, warnings);
    }

    void problems(DiagnosticCollector problems);

    void planning(int clusters);

    /** @param plan empty if the cluster could not be planned */
    void planned(ClusterRecord cluster, Optional<Plan> plan, List<ObservedResult> results);

    /**
     * @param policy empty if the plan is not about to be run
     * @param firstRun whether the waves are still to be formed, from these clusters alone
     */
    void plan(FleetPlan plan, ClusterPlans plans, Optional<RolloutPolicy> policy, boolean firstRun) throws Failure;

    void saved(Path file);

    /** @param clusters how many clusters are to be run */
    void started(Path directory, int clusters);

    /** Receives an event of one cluster's run. */
    void on(String cluster, Event event);

    /** @param clusters the clusters of this shard */
    void ended(RecordedFleet fleet, List<ClusterRecord> clusters);

    @Override
    void close();
}
