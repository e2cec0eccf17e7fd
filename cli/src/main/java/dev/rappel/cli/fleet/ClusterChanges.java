package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.Revision;
import dev.rappel.engine.fleet.Rollout;
import dev.rappel.engine.fleet.RunningService;
import dev.rappel.engine.fleet.ServiceHealth;
import dev.rappel.engine.fleet.StartedUnit;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes and checks single clusters for a {@link Rollout}. A cluster is planned again when its turn comes, and runs
 * only if that plan matches the approved one.
 *
 * @param directory the state directory of the fleet run
 */
record ClusterChanges(
        ClusterSessions sessions,
        FleetPlanner planner,
        ClusterChecks checks,
        ClusterPlans approved,
        ClusterRunner runner,
        StateDirectory directory,
        FleetView view)
        implements Rollout.Clusters {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterChanges.class);

    @Override
    public Set<String> resources(String cluster) {
        return planner.resources(cluster);
    }

    @Override
    public ClusterRecord change(ClusterRecord cluster, Rollout.Gate gate) throws InterruptedException {
        return recordingFailures(cluster, () -> {
            Optional<RecordedRun> resumed = checks.earlier().of(cluster);
            return sessions.plan(cluster.name(), resumed, made -> {
                ClusterSessions.requireRunnable(made, resumed);
                return change(cluster, made.withAdded(planner.applied(cluster)), gate);
            });
        });
    }

    private ClusterRecord change(ClusterRecord cluster, PlanCreation.Result.Created made, Rollout.Gate gate)
            throws Failure, InterruptedException {
        Optional<ClusterRecord> failed = ClusterChecks.failedBeforeRun(sessions, cluster, made);
        if (failed.isPresent()) {
            return failed.get();
        } else if (!cluster.isStarted() && !made.plan().mayChange()) {
            return cluster.unchanged();
        }
        Optional<Plan> approvedPlan = approved.get(cluster.name());
        sessions.requireStillApproved(approvedPlan, made.plan());
        List<RunningService> before = cluster.isStarted()
                ? cluster.services()
                : ClusterChecks.health(made.session(), List.of()).running();
        List<StartedUnit> units = ClusterChecks.services(made).units();
        Path run = newRun(made.plan());
        ClusterRecord running = cluster.expecting(before)
                .running(String.valueOf(run.getFileName()), checks.revision().forCluster(FleetPlanner.files(made)));
        return recordingFailures(
                running, () -> gate.enter(running) ? run(running, made.approvedBy(approvedPlan), run, units) : cluster);
    }

    private interface Transition {
        ClusterRecord run() throws Failure, InterruptedException;
    }

    /** Returns the result of the transition, or the cluster's current record with the failure. */
    private ClusterRecord recordingFailures(ClusterRecord current, Transition transition) throws InterruptedException {
        try {
            return transition.run();
        } catch (Failure failure) {
            return current.refused(sessions.secrets().mask(failure));
        } catch (RuntimeException bug) {
            LOG.error("internal error on {}", current.name(), bug);
            return current.in(
                    State.FAILED,
                    Failure.of(Failure.Kind.STUCK, "internal error")
                            .help("please report it with the debug log in " + directory.directory()));
        }
    }

    /** Two clusters that start in the same second may have the same plan ID. */
    private Path newRun(Plan plan) throws Failure {
        try {
            return directory.newRun(Instant.now(), plan.id());
        } catch (Failure taken) {
            return directory.newRun(Instant.now(), PlanCreation.newId());
        }
    }

    /** @param units those that the playbook is responsible for */
    private ClusterRecord run(
            ClusterRecord running, PlanCreation.Result.Created made, Path run, List<StartedUnit> units) throws Failure {
        Event.RunEnded ended = runner.run(made, run, event -> view.on(running.name(), event));
        // The run has handled a request to stop, and its result must still be recorded.
        boolean _ = Thread.interrupted();
        ClusterRecord after = running.after(ended);
        try {
            if (after.state() == State.CHANGED) {
                boolean unchanged =
                        running.runs().size() == 1 && ended.hosts().stream().allMatch(host -> host.changed() == 0);
                return observeResult(after, made, units, unchanged);
            }
            // A failed canary may be taken back by other means before the fleet is resumed.
            return after.state() == State.FAILED && after.wave() == 1
                    ? withFootprint(after, made, checks.ledger(after))
                    : after;
        } catch (Failure | InterruptedException unknown) {
            // The wave's check reports a host that is lost, and judges the change without a footprint.
            return after.expecting(Stream.concat(
                            after.services().stream(),
                            units.stream().filter(StartedUnit::certain).map(StartedUnit::service))
                    .toList());
        }
    }

    private ClusterRecord observeResult(
            ClusterRecord changed, PlanCreation.Result.Created made, List<StartedUnit> units, boolean unchanged)
            throws Failure, InterruptedException {
        Ledger ledger = checks.ledger(changed);
        Map<String, List<Act>> acts = new LinkedHashMap<>();
        ledger.entries().stream()
                .filter(Entry::isInEffect)
                .forEach(entry ->
                        acts.computeIfAbsent(entry.on(), _ -> new ArrayList<>()).addAll(entry.acts()));
        List<StartedUnit> started = new ArrayList<>(units);
        List<RunningService> queried = new ArrayList<>(changed.services());
        acts.forEach((host, performed) -> {
            started.addAll(StartedUnit.after(host, performed));
            performed.forEach(act -> queried.addAll(ServiceHealth.unitsOf(host, act)));
        });
        started.forEach(unit -> queried.add(unit.service()));
        ServiceHealth health = ClusterChecks.health(made.session(), queried);
        List<RunningService> expected = health.expectedAfter(changed.services(), started);
        ClusterRecord observed = withFootprint(changed.expecting(expected), made, ledger);
        if (!unchanged) {
            return observed;
        }
        List<String> problems = health.problems(expected);
        return problems.isEmpty() ? observed.unchanged() : ClusterChecks.failedCanary(sessions, observed, problems);
    }

    private ClusterRecord withFootprint(ClusterRecord cluster, PlanCreation.Result.Created made, Ledger ledger)
            throws Failure, InterruptedException {
        return cluster.withFootprint(
                checks.probe(made.session(), Optional.of(made.learnedValues())).take(ledger));
    }

    @Override
    public ClusterRecord check(ClusterRecord cluster) throws InterruptedException {
        return checks.check(cluster);
    }

    /** Compares with the approved plans, not with the disk, because a cluster runs only with the files of its plan. */
    @Override
    public boolean hasCurrentRevision(ClusterRecord cluster) throws Failure {
        Revision applied = checks.revisionOf(cluster);
        return applied.id().equals(checks.revision().id())
                && applied.files().stream().noneMatch(planner::usesOtherContent);
    }
}
