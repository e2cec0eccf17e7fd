package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.schmizz.sshj.common.Message;

/**
 * Checks that a snapshot can be restored on the hosts of a play, and reports the resulting cluster
 * and the data loss.
 */
public record RestorePreflightModule(MemberDiscovery discovery, SnapshotReader snapshots)
        implements ReadOnlyModule<RestorePreflightArguments, RestorePreflightModule.State> {
    /**
     * The observed state of the cluster.
     *
     * @param quorum the probes of the hosts' members
     * @param excluded the probes of the excluded members
     * @param start why members would not start in the restored cluster
     * @param otherMachines whether the snapshot is known to be from none of these machines
     */
    record State(
            RestoredCluster cluster,
            List<QuorumProbe> quorum,
            List<ExcludedMemberProbe> excluded,
            RestoredStartCheck.Result start,
            boolean otherMachines,
            Optional<Act> v2Notice) {
        State {
            quorum = List.copyOf(quorum);
            excluded = List.copyOf(excluded);
        }
    }

    public static final ModuleSpec<RestorePreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.restore_preflight", RestorePreflightArguments.class, """
                    Checks that a snapshot can be restored on the hosts of the play: the snapshot is \
                    intact and readable, each host has a matching etcd version and enough free space, \
                    each member would start and be reachable by its peers, and no quorum is serving, including among members outside the play. The hosts and \
                    the snapshot must belong to one cluster. Reports the snapshot's contents and the \
                    data loss. The result holds the arguments for `etcd.restore`; after an interrupted \
                    run, it describes the same cluster again.\
                    """, """
                    - name: Check the snapshot and the hosts
                      etcd.restore_preflight:
                        snapshot: backups/etcd-prod.db
                      become: true
                      run_once: true
                      register: restore
                    """)
            .results(
                    Outputs.text("members", "The members and their peer URLs, in `--initial-cluster` format."),
                    Outputs.text("token", "The new cluster's token."),
                    Outputs.integer(
                            "bump_revision",
                            "How far the revision is bumped; 0 if a host's restore tool does not support it."),
                    Outputs.integer("revision", "The newest revision in the snapshot."),
                    Outputs.text("minor", "The minor version that restores the snapshot; empty if it is unknown."),
                    Outputs.text(
                            "other_minor", "The minor version that a host has installed instead; empty if none has."),
                    Outputs.bool("static_pods", "Whether any member is a static pod."),
                    Outputs.bool("shared_machine", "Whether two members run on one machine."),
                    Outputs.bool("auth", "Whether authentication is enabled in the snapshot."));

    @Override
    public ModuleSpec<RestorePreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RestorePreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    private State inspect(HostAccess host, ModuleCall<RestorePreflightArguments> call)
            throws Failure, InterruptedException {
        MemberAccessByHost connections = MemberAccessByHost.of(call, RestorePreflightArguments::access);
        SnapshotSummary snapshot = RestoreVersion.choose(
                SnapshotArgument.open(
                        snapshots, call, call.args().snapshot(), call.args().downloadTimeout()),
                host.partitionHosts(),
                discovery,
                h -> connections.of(h).unit());
        List<MemberToRestore> found = Parallel.all(
                host.partitionHosts(),
                h -> MemberToRestore.on(h, discovery, connections.of(h).unit(), snapshot.minor()));
        List<MemberToRestore> members =
                PeerNetwork.assignUrls(host.partitionHosts(), found, snapshot, call.resumedText("members"));
        // The play may cover only some of the hosts, so one member with a quorum means that the cluster serves.
        List<QuorumProbe> quorum = Parallel.all(
                host.partitionHosts(), h -> QuorumProbe.at(h, connections.of(h), QuorumProbe.FULL_TIMEOUT));
        RestoredCluster cluster = RestoredCluster.of(
                        snapshot,
                        members,
                        quorum.stream().anyMatch(QuorumProbe::serves),
                        call.args().whileServing(),
                        Instant.now())
                .withRequestedBump(call.args().bumpRevision());
        Map<String, String> inventory = call.excludedHosts().get();
        Predicate<ListedMember> included =
                listed -> ExcludedMember.isIncluded(listed, members, cluster.initialCluster());
        List<ExcludedMemberProbe> probes = ExcludedMemberProbe.all(
                ExcludedMember.of(
                        members, cluster.initialCluster(), snapshot.backend().members(), inventory),
                host.partitionHosts(),
                connections,
                included,
                QuorumProbe.FULL_TIMEOUT);
        boolean sameSnapshot = call.resumed()
                .filter(earlier -> new Value.Int(snapshot.revision())
                        .equals(earlier.fields().get("revision")))
                .isPresent();
        RestoredCluster restored = call.resumedText("token")
                .map(RestoreToken::new)
                .map(earlier -> cluster.resuming(earlier, sameSnapshot))
                .orElse(cluster);
        return new State(
                restored,
                quorum,
                new ExcludedHostCheck(discovery, members.getFirst(), connections, included, QuorumProbe.FULL_TIMEOUT)
                        .refine(probes, host, inventory),
                RestoredStartCheck.of(host.partitionHosts(), restored, call),
                isFromOtherMachines(snapshot, host.partitionHosts()),
                V2KeysNotice.of(host.partitionHosts(), restored));
    }

    private static boolean isFromOtherMachines(SnapshotSummary snapshot, List<HostAccess> hosts)
            throws Failure, InterruptedException {
        return !snapshot.machines().isEmpty()
                && Parallel.all(hosts, MachineIdentity::of).stream()
                        .noneMatch(machine -> snapshot.machines().stream().anyMatch(machine::mayBe));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RestorePreflightArguments> call) {
        RestoredCluster cluster = state.cluster;
        if (cluster.isDone() || call.done().isPresent()) {
            return new Change.None<>();
        }
        List<ClusterProblem> problems = new ArrayList<>();
        ClusterLineage lineage = new ClusterLineage(cluster.members());
        lineage.split(state.quorum)
                .or(() -> lineage.problem(cluster.snapshot(), call.args().fromCluster()))
                .ifPresent(problems::add);
        state.excluded.forEach(probe -> probe.problem(cluster.members()).ifPresent(problems::add));
        problems.addAll(cluster.problems());
        problems.addAll(state.start.problems());
        if (!call.args().keptVersion()) {
            problems.addAll(cluster.keptVersionProblems());
        }
        if (call.resumed().isPresent()) {
            problems.addAll(cluster.resumeProblems());
        }
        if (!problems.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(problems), ClusterProblem.help(problems));
        }
        if (cluster.lacksMembers()) {
            return new Change.None<>();
        }
        if (cluster.serves() && !call.args().whileServing()) {
            return new Change.Blocked<>(
                    "the cluster is serving on %s: a restore would stop it, and lose all writes since the snapshot was taken"
                            .formatted(state.quorum.stream()
                                    .filter(QuorumProbe::serves)
                                    .map(QuorumProbe::host)
                                    .collect(Collectors.joining(", "))),
                    QuorumProbe.OVERRIDE_HELP);
        }
        List<QuorumProbe> inconclusive = QuorumProbe.inconclusive(state.quorum);
        if (!inconclusive.isEmpty() && !call.args().whileServing()) {
            return new Change.Blocked<>(
                    QuorumProbe.explain(inconclusive), "see etcd-health.yml; " + QuorumProbe.OVERRIDE_HELP);
        }
        List<Act> notices = new ArrayList<>(RestoreNotices.of(cluster, state.excluded, state.otherMachines));
        state.v2Notice.ifPresent(notices::add);
        return new Change.Some<>(notices, state, Set.of());
    }

    @Override
    public Notices notices(State state, ModuleCall<RestorePreflightArguments> call) {
        return state.cluster.isDone() ? Notices.NONE : state.start.notices();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RestorePreflightArguments> call) {
        return new ResultBuilder()
                .put("members", state.cluster.initialCluster())
                .put("token", state.cluster.token().text())
                .put("bump_revision", state.cluster.bumpRevision())
                .put("revision", state.cluster.snapshot().revision())
                .put(
                        "minor",
                        state.cluster
                                .snapshot()
                                .minor()
                                .map(MinorVersion::toString)
                                .orElse(""))
                .put(
                        "other_minor",
                        state.cluster.members().stream()
                                .flatMap(member -> member.otherMinor().stream())
                                .findFirst()
                                .orElse(""))
                .put(
                        "static_pods",
                        state.cluster.members().stream()
                                .anyMatch(member -> member.member().deployment() instanceof Deployment.Pod))
                .put(
                        "shared_machine",
                        state.cluster.members().stream()
                                        .map(member -> member.member().host().identity())
                                        .distinct()
                                        .count()
                                < state.cluster.members().size())
                .put("auth", state.cluster.snapshot().backend().auth())
                .fields();
    }

    /**
     * Reports the snapshot's age and the hosts' revision. They cannot be part of the plan, because they change before
     * the plan is applied.
     */
    @Override
    public Optional<Message> message(State state, ModuleCall<RestorePreflightArguments> call) {
        if (state.cluster.isDone()) {
            return call.resumed().isPresent()
                    ? Optional.empty()
                    : Optional.of(new Message(new Value.Text(RestoreNotices.alreadyRestored(state.cluster)), 0));
        }
        SnapshotSummary snapshot = state.cluster.snapshot();
        String age = snapshot.time()
                .map(time -> "the snapshot is " + age(time) + " old")
                .orElse("the snapshot's age is unknown");
        OptionalLong current = state.cluster.currentRevision();
        String revisions = "; it ends at revision " + snapshot.revision()
                + (current.isPresent() ? ", and the hosts' data at " + current.getAsLong() : "");
        return Optional.of(new Message(new Value.Text(age + revisions), 0));
    }

    private static String age(Instant time) {
        Duration age = Duration.between(time, Instant.now());
        return age.toDays() > 1
                ? QuantityText.count(age.toDays(), "day")
                : age.toHours() > 1
                        ? QuantityText.count(age.toHours(), "hour")
                        : QuantityText.count(Math.max(0, age.toMinutes()), "minute");
    }
}
