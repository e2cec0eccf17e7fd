package dev.rappel.cli.session;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanBinding;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.text.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Creates the plan of a session, with the file hashes and host identities that show later whether it is stale. */
record SessionPlanner(PlaybookSession session, RunMachines ofEarlierRuns, Map<String, Map<String, String>> inferred) {
    /** A plan and the values learned on each host while planning. */
    record Planned(
            Plan plan, LearnedValues learnedValues, boolean printsMessages, List<ObservedResult> observedResults) {}

    /**
     * Observes the hosts and creates the plan.
     *
     * @param unreachable the hosts that were skipped as unreachable
     */
    Planned plan(String id, PlanRequest request, List<String> unreachable, Consumer<String> progress)
            throws Failure, InterruptedException {
        Instant createdAt = Instant.now();
        Session.Planned planned = session.engine().plan(session.loaded().playbooks(), unreachable, progress);
        List<PlayPlan> plays = planned.plays();
        List<Plan.FileHash> files =
                PlanInputHashes.of(session.loaded(), session.inventory(), plays, planned.files(), session.secrets());

        boolean onlyReads = plays.stream()
                .flatMap(play -> play.tasks().stream())
                .filter(task -> !task.readOnly())
                .flatMap(TaskPlan::outcomes)
                .noneMatch(PlannedOutcome::mayChange);
        RunMachines machines = onlyReads ? ofEarlierRuns : ofEarlierRuns.updatedBy(RunMachines.observe(session));
        Plan plan = new Plan(
                id,
                createdAt,
                request,
                files,
                plays,
                new IdentityProbe(session.inventory(), session.calls(), session.connections())
                        .of(plays, session.forks()),
                session.calls().ledger(),
                Set.of(),
                session.calls().modules().pluginGuards(),
                session.loaded().request().ansible().core().version(),
                PlanBinding.here(machines.ids())
                        .withInferred(inferred)
                        .withExtraNames(session.loaded().request().extra().stream()
                                .map(InventoryVariable::name)
                                .distinct()
                                .toList()),
                new ClientImpact(true, planned.forecasts()));
        plan = plan.withAdded(Misspellings.in(plan, session));
        boolean changesHosts =
                WriteScope.of(plan, session.plays(), session.calls().modules()) == WriteScope.HOSTS;
        return new Planned(
                changesHosts ? plan : plan.forReading(), planned.values(), planned.speaks(), planned.observedResults());
    }
}
