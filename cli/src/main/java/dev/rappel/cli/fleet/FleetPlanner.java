package dev.rappel.cli.fleet;

import dev.rappel.cli.session.AppliedPlanMarker;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.engine.fleet.ChangeShape;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.fleet.ClusterScheduler;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.HostMembersProbe;
import dev.rappel.engine.fleet.HostMembersProbe.Share;
import dev.rappel.engine.fleet.SkipReason;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.report.BlockedPlanText;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the clusters of a fleet. One that cannot be planned or run holds up no other. Thread-safe. */
final class FleetPlanner {
    /** The result field in which a module returns its cluster's row of the fleet's table. */
    private static final String OVERVIEW = "overview";

    /** Finds the run that a cluster's plan resumes. */
    interface EarlierRuns {
        Optional<RecordedRun> of(ClusterRecord cluster) throws Failure;
    }

    private final ClusterSessions sessions;
    private final ClusterPlans plans;
    private final FleetView view;
    private final Map<String, List<String>> foreignHosts = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Share>> clusterIds = new ConcurrentHashMap<>();

    /** The hashes of the files that the plans to run have used, by path. */
    private final Map<String, Set<String>> plannedFiles = new ConcurrentHashMap<>();

    private final RestoreSources restores;
    private Optional<ClusterRunner> runner = Optional.empty();
    private Optional<ClusterPlans> saved = Optional.empty();

    /** The run that has applied the saved plan, by cluster. */
    private Map<String, String> appliedBy = Map.of();

    /** The clusters whose plans write on the control machine and change no host. */
    private final Set<String> localWriters = ConcurrentHashMap.newKeySet();

    /** Whether the plan is read-only, for each cluster that has one. */
    private final Map<String, Boolean> readOnly = new ConcurrentHashMap<>();

    private boolean localWritesApproved;
    private EarlierRuns earlier = _ -> Optional.empty();

    /** @param plans receives the plans of the clusters that are to be run */
    FleetPlanner(ClusterSessions sessions, ClusterPlans plans, RestoreSources restores, FleetView view) {
        this.restores = restores;
        this.sessions = sessions;
        this.plans = plans;
        this.view = view;
    }

    /** Makes this planner part of a run: a plan that changes nothing needs no approval, so its checks run at once. */
    FleetPlanner forRun(ClusterRunner checks, EarlierRuns earlierRuns) {
        this.runner = Optional.of(checks);
        this.earlier = earlierRuns;
        return this;
    }

    /** Refuses the clusters that no longer match a saved plan, if there is one. */
    FleetPlanner matching(Optional<ClusterPlans.Saved> savedPlan) {
        this.saved = savedPlan.map(ClusterPlans.Saved::plans);
        this.appliedBy = savedPlan.map(AppliedPlanMarker::runsByCluster).orElse(Map.of());
        return this;
    }

    /**
     * Lets a plan that writes only on the control machine run at once too. Waves would protect nothing, and one
     * cluster's failed backup must not prevent those of the others.
     */
    void approveLocalWrites() {
        localWritesApproved = true;
    }

    /** Whether the plan has clusters to run, and none of them changes a host. */
    boolean writesOnlyLocally(FleetPlan plan) {
        return !plan.groups().isEmpty() && plan.groups().stream().allMatch(localWriters::containsAll);
    }

    /** Whether there are plans, and all are read-only. */
    boolean hasOnlyReadOnlyPlans() {
        return readOnly.containsValue(true) && !readOnly.containsValue(false);
    }

    FleetPlan plan(FleetRequest request, List<ClusterRecord> clusters, int parallel)
            throws Failure, InterruptedException {
        TimeSource.Stopwatch watch = TimeSource.SYSTEM.stopwatch();
        Map<String, FleetPlan.Cluster> planned = new ConcurrentHashMap<>();
        clusters.forEach(cluster -> planned.put(cluster.name(), FleetPlan.Cluster.of(cluster)));
        List<String> names = clusters.stream().map(ClusterRecord::name).toList();
        view.planning(names.size());
        // Planning only reads, but a run that finds nothing to change may still lock its hosts.
        new ClusterScheduler(parallel, name -> runner.isPresent() ? resources(name) : Set.of())
                .run(
                        names,
                        name -> planned.put(
                                name,
                                plan(Objects.requireNonNull(planned.get(name)).record())));
        List<FleetPlan.Divided> divided = divided(names);
        return new FleetPlan(
                request,
                names.stream()
                        .map(name -> review(Objects.requireNonNull(planned.get(name)), divided))
                        .toList(),
                sessions.inventory().sharedHosts(),
                divided,
                watch.elapsed(),
                localWritesApproved && !localWriters.isEmpty());
    }

    /** Clusters on the same machines find each other's members, which does not make them parts of one. */
    private List<FleetPlan.Divided> divided(List<String> names) {
        Map<String, SequencedMap<String, Share>> parts = new TreeMap<>();
        names.forEach(name -> clusterIds
                .getOrDefault(name, Map.of())
                .forEach((id, share) ->
                        parts.computeIfAbsent(id, _ -> new LinkedHashMap<>()).put(name, share)));
        return parts.entrySet().stream()
                .flatMap(cluster -> FleetPlan.Divided.of(cluster.getKey(), cluster.getValue()).stream())
                .filter(cluster -> cluster.parts().stream()
                                .map(sessions.inventory()::neighborhood)
                                .distinct()
                                .count()
                        > 1)
                .toList();
    }

    /** Refuses a cluster for what only the plans of the others show. */
    private FleetPlan.Cluster review(FleetPlan.Cluster cluster, List<FleetPlan.Divided> divided) {
        ClusterRecord record = cluster.record();
        Optional<Failure> refusal = record.state() != State.UNCHANGED
                ? restores.conflict(record.name())
                : divided.stream()
                        .filter(whole -> whole.parts().contains(record.name())
                                && !cluster.overview().isEmpty())
                        .findFirst()
                        .map(whole -> Failure.of(Failure.Kind.REFUSED, "not a whole cluster")
                                .why(whole.describe(sessions.inventory().input().each()))
                                .help("pass --each a variable or group that keeps all members of a cluster together"));
        if (refusal.isEmpty()) {
            return cluster;
        }
        ClusterRecord refused = record.refused(refusal.get());
        view.planned(refused, Optional.empty(), List.of());
        return FleetPlan.Cluster.of(refused);
    }

    /** Returns the local files that a plan depends on, including those that its hosts already have. */
    static List<Plan.FileHash> files(PlanCreation.Result.Created made) {
        return Stream.concat(
                        made.plan().files().stream()
                                // The run of any cluster may generate these again.
                                .filter(file -> file.use() != Plan.FileHash.Use.AFTER_COMMAND)
                                .map(file -> new Plan.FileHash(file.path(), file.sha256(), file.guard())),
                        inputs(made).files(_ -> true).stream())
                .toList();
    }

    private static LocalInputs inputs(PlanCreation.Result.Created made) {
        return new LocalInputs(made.session().plays(), made.session().inventory(), made.learnedValues()::bindings);
    }

    /** Whether a plan that is to be run has found other content in this file. */
    boolean usesOtherContent(Plan.FileHash file) {
        return plannedFiles.getOrDefault(file.path(), Set.of()).stream().anyMatch(hash -> !hash.equals(file.sha256()));
    }

    /** Returns what a cluster shares with others: machines, hosts that it delegates to, and its services' clusters. */
    Set<String> resources(String cluster) {
        Set<String> resources = new HashSet<>(foreignHosts.getOrDefault(cluster, List.of()));
        resources.add("cluster " + sessions.inventory().neighborhood(cluster));
        clusterIds.getOrDefault(cluster, Map.of()).keySet().forEach(id -> resources.add("service " + id));
        return resources;
    }

    private FleetPlan.Cluster plan(ClusterRecord cluster) throws InterruptedException {
        try {
            Optional<RecordedRun> resumed = earlier.of(cluster);
            return sessions.plan(cluster.name(), resumed, made -> {
                runner.ifPresent(present -> present.planned(made));
                Decision decision = decide(cluster, made, resumed);
                view.planned(decision.cluster(), Optional.of(made.plan()), decision.results());
                return summarize(decision.cluster(), made.plan(), decision.results());
            });
        } catch (Failure failure) {
            ClusterRecord refused = cluster.refused(sessions.secrets().mask(failure));
            view.planned(refused, Optional.empty(), List.of());
            return FleetPlan.Cluster.of(refused);
        }
    }

    /** A cluster's state after planning, and the results that its tasks have printed. */
    private record Decision(ClusterRecord cluster, List<ObservedResult> results) {}

    private Decision decide(ClusterRecord cluster, PlanCreation.Result.Created made, Optional<RecordedRun> resumed)
            throws InterruptedException {
        Plan plan = made.plan();
        List<String> foreign =
                sessions.inventory().foreign(cluster.name(), made.session().hosts());
        List<ObservedResult> results = made.observedResults();
        readOnly.put(cluster.name(), plan.isReadOnly());
        try {
            Optional<ClusterRecord> failed = ClusterChecks.failedBeforeRun(sessions, cluster, made);
            if (failed.isPresent()) {
                return new Decision(failed.get(), results);
            }
            ClusterSessions.requireRunnable(made, resumed);
            boolean local = !cluster.isStarted() && plan.mayChange() && made.scope() == WriteScope.CONTROL_MACHINE;
            // The plan that the operator has approved is the saved one, or the one that was shown.
            if (local && localWritesApproved && (saved.isPresent() || localWriters.contains(cluster.name()))) {
                requireApproved(cluster, saved.orElse(plans), plan);
            }
            if (local) {
                localWriters.add(cluster.name());
            }
            if (!cluster.isStarted() && (plan.isReadOnly() || !plan.mayChange() || (local && localWritesApproved))) {
                if (runner.isPresent() && !plan.isNoOp()) {
                    ClusterRunner.Checks checks = runner.get().runChecks(made, !foreign.isEmpty(), localWritesApproved);
                    results = checks.results();
                    if (checks.failure().isPresent()) {
                        throw checks.failure().get();
                    }
                }
                if (results.stream().anyMatch(result -> result.result().fields().containsKey(OVERVIEW))) {
                    clusterIds.put(cluster.name(), describedClusters(made));
                }
                return new Decision(cluster.unchanged(), results);
            }
            if (saved.isPresent() && !cluster.isStarted()) {
                requireApproved(cluster, saved.get(), plan);
                plan = requireNotApplied(cluster, made);
            }
            Map<String, Share> ids = clusterIds(made);
            clusterIds.put(cluster.name(), ids);
            restores.add(cluster.name(), inputs(made));
            files(made)
                    .forEach(file -> plannedFiles
                            .computeIfAbsent(file.path(), _ -> ConcurrentHashMap.newKeySet())
                            .add(file.sha256()));
            plans.put(plan);
            foreignHosts.put(cluster.name(), foreign);
            return new Decision(
                    cluster.withClusterIds(ids.keySet()).in(cluster.isMidRun() ? State.INTERRUPTED : State.PENDING),
                    results);
        } catch (Failure failure) {
            return new Decision(
                    cluster.refused(sessions.secrets().mask(failure))
                            .withRollbackAmong(resumed.map(RecordedRun::next).orElse(List.of())),
                    results);
        }
    }

    private void requireApproved(ClusterRecord cluster, ClusterPlans approved, Plan now) throws Failure {
        Optional<Plan> plan = approved.get(cluster.name());
        try {
            sessions.requireApproved(plan, now);
        } catch (Failure stale) {
            String run = appliedBy.get(cluster.name());
            // The differences from a plan that has been applied are its own changes, so they are not listed.
            throw run == null
                    ? stale
                    : Failure.of(Failure.Kind.STALE, "the plan was already applied to the cluster")
                            .why("run " + run + " finished it")
                            .help("to change the cluster again, create a new plan")
                            .reason(SkipReason.ALREADY_APPLIED);
        }
    }

    /** A plan of commands or restarts still matches the cluster that it was applied to. Returns it with that hazard. */
    private Plan requireNotApplied(ClusterRecord cluster, PlanCreation.Result.Created made) throws Failure {
        Plan plan = made.withAdded(applied(cluster)).plan();
        if (plan.blocked()) {
            throw new BlockedPlanText(plan).failure().reason(SkipReason.ALREADY_APPLIED);
        }
        return plan;
    }

    /** Returns the hazard of a cluster that an earlier run of the saved plan has finished. */
    Notices applied(ClusterRecord cluster) {
        String run = appliedBy.get(cluster.name());
        return run == null || cluster.isStarted() ? Notices.NONE : AppliedPlanMarker.appliedBy(run);
    }

    private static Map<String, Share> clusterIds(PlanCreation.Result.Created made)
            throws Failure, InterruptedException {
        return new HostMembersProbe(made.session().engine(), made.session().plays()).clusterIds();
    }

    /** Returns the clusters of the services that the plan has modules of. Others may well span several rows. */
    private static Map<String, Share> describedClusters(PlanCreation.Result.Created made)
            throws Failure, InterruptedException {
        Set<String> services = made.plan().plays().stream()
                .flatMap(play -> play.tasks().stream())
                .map(task -> task.module().split("\\.", -1)[0])
                .collect(Collectors.toSet());
        Map<String, Share> described = new TreeMap<>(clusterIds(made));
        described
                .keySet()
                .removeIf(id -> services.stream()
                        .noneMatch(service -> id.toLowerCase(Locale.ROOT).startsWith(service + " ")));
        return described;
    }

    private static FleetPlan.Cluster summarize(ClusterRecord cluster, Plan plan, List<ObservedResult> results) {
        if (cluster.needsRun()) {
            return new FleetPlan.Cluster(cluster, Optional.of(ChangeShape.of(plan)), new LinkedHashMap<>(), List.of());
        }
        SequencedMap<String, String> overview = new LinkedHashMap<>();
        List<String> messages = new ArrayList<>();
        for (ObservedResult result : results) {
            if (result.result().fields().get(OVERVIEW) instanceof Value.MapValue row) {
                row.fields()
                        .forEach((column, cell) ->
                                overview.put(column, cell instanceof Value.Scalar scalar ? scalar.written() : ""));
            } else {
                boolean alone = plan.plays()
                                .get(result.play())
                                .tasks()
                                .get(result.task())
                                .hostPlans()
                                .size()
                        == 1;
                messages.add((alone ? "" : result.host() + ": ") + result.message());
            }
        }
        return new FleetPlan.Cluster(cluster, Optional.empty(), overview, messages);
    }
}
