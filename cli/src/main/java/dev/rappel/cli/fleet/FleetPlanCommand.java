package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.FleetState;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * {@code rappel plan --each}: plans every cluster, and saves the plans that change something in one file. A fleet's
 * dry run does the same without saving.
 */
public record FleetPlanCommand(CommandOutput output, ConnectingCommandOptions connectionOptions) {
    /** Where to save a plan. */
    public interface Destination {
        /** @throws Failure if that would overwrite one of the inputs */
        Optional<Path> of(String id, boolean hasChanges, List<Plan.FileHash> inputs) throws Failure;
    }

    /** @param detailed whether changes give an exit code of their own */
    public ExitCode plan(
            FleetInput input, Shard shard, ParallelOption parallel, Destination destination, boolean detailed)
            throws Failure, InterruptedException {
        return plan(
                new Job(input, shard, Optional.empty(), parallel.or(RolloutPolicy.DEFAULT), Optional.empty()),
                destination,
                detailed);
    }

    /**
     * Shows the plan and the waves that a run would ask approval for.
     *
     * @param saved the saved plan that the clusters must still match
     */
    public ExitCode dryRun(FleetInput input, Shard shard, Optional<ClusterPlans.Saved> saved, RolloutOptions rollout)
            throws Failure, InterruptedException {
        RolloutPolicy policy = rollout.applyTo(RolloutPolicy.DEFAULT);
        return plan(
                new Job(input, shard, saved, policy.parallel(), Optional.of(policy)),
                (_, _, _) -> Optional.empty(),
                false);
    }

    private record Job(
            FleetInput input,
            Shard shard,
            Optional<ClusterPlans.Saved> saved,
            int parallel,
            Optional<RolloutPolicy> policy) {}

    private ExitCode plan(Job job, Destination destination, boolean detailed) throws Failure, InterruptedException {
        FleetInput input = job.input();
        Optional<FleetInventory> inventory = FleetInventory.read(input, output);
        if (inventory.isEmpty()) {
            return ExitCode.INVALID;
        }
        try (FleetView view =
                        FleetView.of(output, connectionOptions, inventory.get().warnings());
                ClusterSessions sessions =
                        new ClusterSessions(inventory.get(), connectionOptions, output, view::problems);
                ClusterPlans plans = ClusterPlans.temporary(output.secrets())) {
            Optional<ClusterSessions.Survey> survey = sessions.survey();
            if (survey.isEmpty()) {
                return ExitCode.INVALID;
            }
            if (job.saved().isEmpty()) {
                inventory.get().requireLabels(survey.get().plays());
            }
            FleetRequest request = input.toRequest(
                    job.saved().map(saved -> saved.request().clusters()).orElseGet(inventory.get()::names),
                    connectionOptions);
            List<ClusterRecord> own = inventory.get().share(request, job.shard()).stream()
                    .map(ClusterRecord::waiting)
                    .toList();
            FleetPlan plan = new FleetPlanner(
                            sessions,
                            plans,
                            RestoreSources.of(sessions, survey.get().plays()),
                            view)
                    .matching(job.saved())
                    .plan(request, own, job.parallel());
            boolean hasChanges = !plan.groups().isEmpty();
            view.plan(plan, plans, job.policy(), job.shard().equals(Shard.ALL));
            Optional<Path> file = destination.of(
                    request.plan().id(), hasChanges, survey.get().revision().files());
            if (file.isPresent() && SavedPlan.report(plans.save(request, file.get()), file.get(), output)) {
                view.saved(file.get());
            }
            return FleetState.outcome(plan.records().stream()
                            .filter(cluster -> !cluster.needsRun())
                            .toList())
                    .map(ExitCode::of)
                    .orElse(detailed && hasChanges ? ExitCode.CHANGES_PRESENT : ExitCode.DONE);
        }
    }
}
