package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.Rollout;
import dev.rappel.engine.fleet.RunningService;
import dev.rappel.engine.fleet.ServiceHealth;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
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
        FleetPlanner.EarlierRuns earlier,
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
            Optional<RecordedRun> resumed = earlier.of(cluster);
            return sessions.plan(cluster.name(), resumed, made -> {
                ClusterSessions.requireRunnable(made, resumed);
                return change(cluster, made, gate);
            });
        });
    }

    private ClusterRecord change(ClusterRecord cluster, PlanCreation.Result.Created made, Rollout.Gate gate)
            throws Failure, InterruptedException {
        if (!cluster.isStarted() && !made.plan().mayChange()) {
            return cluster.unchanged();
        }
        sessions.requireApproved(approved.get(cluster.name()), made.plan());
        List<RunningService> before = cluster.isStarted()
                ? cluster.services()
                : health(made.session(), List.of()).running();
        Path run = newRun(made.plan());
        ClusterRecord running = cluster.expecting(before).running(String.valueOf(run.getFileName()));
        return recordingFailures(running, () -> gate.enter(running) ? run(running, made, run) : cluster);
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

    private ClusterRecord run(ClusterRecord running, PlanCreation.Result.Created made, Path run)
            throws Failure, InterruptedException {
        List<RunningService> units = new CopyOnWriteArrayList<>(running.services());
        for (Entry change : made.plan().resumed().entries()) {
            change.acts().forEach(act -> units.addAll(ServiceHealth.unitsOf(change.on(), act)));
        }
        Event.RunEnded ended = runner.run(made, run, event -> {
            view.on(running.name(), event);
            if (event instanceof Event.ChangeStarted change) {
                change.acts().forEach(act -> units.addAll(ServiceHealth.unitsOf(change.on(), act)));
            }
        });
        // The run has handled a request to stop, and its result must still be recorded.
        boolean _ = Thread.interrupted();
        ClusterRecord after = running.after(ended);
        if (ended.failure().isPresent()) {
            return after;
        } else if (running.runs().size() == 1 && ended.hosts().stream().allMatch(host -> host.changed() == 0)) {
            return after.unchanged();
        }
        try {
            return after.expecting(health(made.session(), units).expectedAfter(running.services()));
        } catch (Failure | InterruptedException unknown) {
            // The members from before the run are still expected, and the wave's check reports a host that is lost.
            return after;
        }
    }

    @Override
    public ClusterRecord check(ClusterRecord cluster) throws InterruptedException {
        try {
            ServiceHealth now = sessions.connect(cluster.name(), session -> health(session, cluster.services()));
            List<String> problems = now.problems(cluster.services());
            return problems.isEmpty()
                    ? cluster.in(State.DONE)
                    : cluster.expecting(now.recount(cluster.services()))
                            .in(State.UNHEALTHY, unhealthy(String.join("\n", problems)));
        } catch (Failure failure) {
            return cluster.in(State.UNHEALTHY, sessions.secrets().mask(unhealthy(failure.getMessage())));
        }
    }

    private static Failure unhealthy(String why) {
        return Failure.of(Failure.Kind.FAILED, "the cluster has not stayed healthy after its change")
                .why(why)
                .help("nothing was rolled back; resuming the fleet checks the cluster again");
    }

    private static ServiceHealth health(PlaybookSession session, List<RunningService> units)
            throws Failure, InterruptedException {
        return ServiceHealth.observe(
                session.engine(),
                session.loaded().playbooks().stream()
                        .flatMap(playbook -> playbook.plays().stream())
                        .toList(),
                units);
    }
}
