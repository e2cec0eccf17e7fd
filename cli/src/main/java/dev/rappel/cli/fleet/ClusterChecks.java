package dev.rappel.cli.fleet;

import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.FootprintProbe;
import dev.rappel.engine.fleet.PlaybookServices;
import dev.rappel.engine.fleet.Reassessment;
import dev.rappel.engine.fleet.Revision;
import dev.rappel.engine.fleet.RunningService;
import dev.rappel.engine.fleet.ServiceHealth;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.disruption.CrashReview;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Observes whether single clusters have their change and are healthy: before a run, right after it, and later.
 *
 * @param revision the inputs that all clusters of this process have in common
 */
record ClusterChecks(ClusterSessions sessions, FleetPlanner.EarlierRuns earlier, RunHistory history, Revision revision)
        implements Reassessment.Observer {
    private static final int MAX_LISTED_CHANGES = 10;

    static PlaybookServices services(PlanCreation.Result.Created made) {
        return new PlaybookServices(made.session().engine(), made.session().plays(), made.plan(), made.learnedValues());
    }

    /** Returns the record of a cluster that has not been run, if it already has the change and is unhealthy. */
    static Optional<ClusterRecord> failedBeforeRun(
            ClusterSessions sessions, ClusterRecord cluster, PlanCreation.Result.Created made)
            throws Failure, InterruptedException {
        if (cluster.isStarted() || made.plan().isReadOnly()) {
            return Optional.empty();
        }
        List<String> problems = services(made).problemsWithChange();
        return problems.isEmpty()
                ? crashedEarlier(sessions, cluster, made.plan())
                : Optional.of(failedCanary(sessions, cluster, problems));
    }

    /** The plan of a cluster that has the whole change only notes a crash, but the fleet would go on to other clusters. */
    private static Optional<ClusterRecord> crashedEarlier(ClusterSessions sessions, ClusterRecord cluster, Plan plan) {
        String crashes = plan.notices().notes().stream()
                .filter(note -> note.name().equals(CrashReview.CRASHED.name()))
                .map(Note::line)
                .collect(Collectors.joining("\n"));
        if (crashes.isEmpty() || plan.changes() || sessions.accepts(ResumeHazards.CRASHED_CANARY)) {
            return Optional.empty();
        }
        Failure failure = Failure.of(
                        Failure.Kind.FAILED, "the cluster already has this change, and has crashed with it")
                .why(crashes)
                .help(ResumeHazards.CRASHED_CANARY.of(crashes).help());
        return Optional.of(cluster.failedCanary(sessions.secrets().mask(failure)));
    }

    static ClusterRecord failedCanary(ClusterSessions sessions, ClusterRecord cluster, List<String> problems) {
        Failure failure = Failure.of(Failure.Kind.FAILED, "the cluster already has this change, and is unhealthy")
                .why(String.join("\n", problems))
                .help("the change may be the cause; repair or revert the cluster, or start a run that excludes it: "
                        + sessions.inventory().excludingCluster(cluster.name()));
        return cluster.failedCanary(sessions.secrets().mask(failure));
    }

    static ServiceHealth health(PlaybookSession session, List<RunningService> units)
            throws Failure, InterruptedException {
        return ServiceHealth.observe(session.engine(), session.plays(), units);
    }

    /** Returns the ledger that a cluster's runs have left. */
    Ledger ledger(ClusterRecord cluster) throws Failure {
        Optional<RecordedRun> run = earlier.of(cluster);
        return run.isEmpty() ? Ledger.EMPTY : run.get().ledger(sessions.secrets());
    }

    FootprintProbe probe(PlaybookSession session, Optional<LearnedValues> values) {
        return new FootprintProbe(
                session.engine(),
                session.loaded().playbooks(),
                sessions.secrets().key(),
                values);
    }

    @Override
    public ClusterRecord check(ClusterRecord cluster) throws InterruptedException {
        try {
            Optional<RecordedRun> run = earlier.of(cluster);
            if (run.isEmpty() || run.get().isUndo()) {
                return outdated(
                        cluster,
                        run.map(undo -> "it was undone by " + undo.name()).orElse("the journal of its run is gone"));
            }
            return sessions.connect(cluster.name(), run, session -> check(cluster, session));
        } catch (Failure failure) {
            return unhealthy(cluster, failure.getMessage());
        }
    }

    private ClusterRecord check(ClusterRecord cluster, PlaybookSession session) throws Failure, InterruptedException {
        List<Entry> missing = probe(session, Optional.empty())
                .missing(session.calls().ledger(), cluster.baseline().footprint());
        if (!missing.isEmpty()) {
            return outdated(
                    cluster,
                    missing.stream()
                            .limit(MAX_LISTED_CHANGES)
                            .map(entry ->
                                    entry.on() + ": " + entry.acts().getLast().subject() + " is not as the run left it")
                            .distinct()
                            .collect(Collectors.joining("\n")));
        }
        ServiceHealth now = health(session, cluster.services());
        List<String> problems = now.problems(cluster.services());
        if (problems.isEmpty()) {
            return cluster.in(State.DONE);
        }
        String why = String.join("\n", problems);
        return now.respawned(cluster.services()).isEmpty()
                ? unhealthy(cluster, why)
                : unhealthy(
                        cluster,
                        why,
                        "nothing was rolled back\n"
                                + ResumeHazards.CRASHED_CANARY.of(why).help());
    }

    @Override
    public Optional<ClusterRecord> withAcceptedCrashes(ClusterRecord cluster) throws InterruptedException {
        if (!sessions.accepts(ResumeHazards.CRASHED_CANARY)) {
            return Optional.empty();
        }
        try {
            ServiceHealth now = sessions.connect(
                    cluster.name(), earlier.of(cluster), session -> health(session, cluster.services()));
            return now.respawned(cluster.services()).isEmpty()
                    ? Optional.empty()
                    : Optional.of(cluster.expecting(now.recount(cluster.services())));
        } catch (Failure unknown) {
            return Optional.empty(); // The check reports it.
        }
    }

    private ClusterRecord outdated(ClusterRecord cluster, String why) {
        return cluster.in(
                State.OUTDATED,
                sessions.secrets()
                        .mask(Failure.of(Failure.Kind.FAILED, "the cluster no longer has the change")
                                .why(why)
                                .help("resuming the fleet plans the cluster again, and applies the change")));
    }

    private ClusterRecord unhealthy(ClusterRecord cluster, String why) {
        return unhealthy(cluster, why, "nothing was rolled back; resuming the fleet checks the cluster again");
    }

    private ClusterRecord unhealthy(ClusterRecord cluster, String why, String help) {
        return cluster.in(
                State.UNHEALTHY,
                sessions.secrets()
                        .mask(Failure.of(Failure.Kind.FAILED, "the cluster has not stayed healthy after its change")
                                .why(why)
                                .help(help)));
    }

    /** Returns the inputs of a cluster's latest run. For the log of an older version, its journal has the files. */
    Revision revisionOf(ClusterRecord cluster) throws Failure {
        Optional<Revision> recorded = cluster.baseline().revision();
        return recorded.isPresent()
                ? recorded.get()
                : revision.forCluster(
                        earlier.of(cluster).map(run -> run.plan().files()).orElse(List.of()));
    }

    @Override
    public boolean hasCurrentRevision(ClusterRecord cluster) throws Failure {
        Revision applied = revisionOf(cluster);
        return applied.id().equals(revision.id()) && applied.editedFiles().isEmpty();
    }

    @Override
    public boolean hasNewWork(ClusterRecord cluster) throws Failure, InterruptedException {
        Optional<RecordedRun> completed = earlier.of(cluster).filter(RecordedRun::isDone);
        try {
            return completed.isPresent()
                    && sessions.plan(
                            cluster.name(), completed, made -> made.plan().hasPendingWork());
        } catch (Failure unknown) {
            // Starting over is right whatever the edits are.
            return true;
        }
    }

    @Override
    public boolean mayHaveBeenOverwritten(ClusterRecord cluster) throws Failure {
        Optional<RecordedRun> run = earlier.of(cluster);
        Set<String> hosts = ledger(cluster).entries().stream()
                .filter(entry -> entry.isIrrevocablyDone() && entry.ranProgram())
                .map(Entry::on)
                .collect(Collectors.toSet());
        return run.isPresent()
                && !hosts.isEmpty()
                && history.since(run.get().last()).stream()
                        .anyMatch(later -> later.hosts().stream()
                                .anyMatch(host -> host.changed() > 0 && hosts.contains(host.host())));
    }
}
