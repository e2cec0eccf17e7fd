package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.host.MemberDiscovery;
import dev.rappel.modules.etcd.snapshot.SnapshotSummary;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.schmizz.sshj.common.Message;

/**
 * Checks that a cluster can be restored from a snapshot on the hosts of a play; says which one, and
 * what is lost.
 */
public final class RestorePreflightModule
        implements ReadOnlyModule<RestorePreflightArguments, RestorePreflightModule.State> {
    /**
     * The cluster as it was found.
     *
     * @param inconclusive the probes of members that may be serving
     */
    record State(RestoredCluster cluster, List<QuorumProbe> inconclusive) {
        State {
            inconclusive = List.copyOf(inconclusive);
        }
    }

    public static final ModuleSpec<RestorePreflightArguments> SPEC =
            ModuleSpec.of(
                            "etcd.restore_preflight",
                            RestorePreflightArguments.class,
                            """
                            A new cluster can be made of a snapshot on the hosts of the play: the snapshot is whole \
                            and opens, each host has an etcd of its version and room for the data, and no quorum \
                            serves any more. Tells what the snapshot holds and what is lost. The task's result says \
                            how `etcd.restore` makes the cluster; where a run was cut off, it is the same one again.\
                            """,
                            """
                            - name: Check the snapshot and the hosts
                              etcd.restore_preflight:
                                snapshot: backups/etcd-prod.db
                              become: true
                              run_once: true
                              register: restore
                            """)
                    .results(
                            new DeclaredOutput(
                                    "members",
                                    ValueType.Simple.TEXT,
                                    "The members with their addresses, as `--initial-cluster` has"
                                            + " them."),
                            new DeclaredOutput(
                                    "token", ValueType.Simple.TEXT, "The new cluster's token."),
                            new DeclaredOutput(
                                    "bump_revision",
                                    ValueType.Simple.WHOLE,
                                    "How far revisions jump ahead; 0 where a host's program"
                                            + " cannot do that."),
                            new DeclaredOutput(
                                    "revision",
                                    ValueType.Simple.WHOLE,
                                    "The newest revision in the snapshot."));

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    private final MemberDiscovery discovery;

    public RestorePreflightModule(MemberDiscovery discovery) {
        this.discovery = discovery;
    }

    @Override
    public ModuleSpec<RestorePreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RestorePreflightArguments> call) {
        return new ObservationMethod.Direct<>(host -> look(host, call));
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    private State look(HostAccess host, ModuleCall<RestorePreflightArguments> call)
            throws Failure, InterruptedException {
        MemberAccessByHost connections =
                MemberAccessByHost.of(call, RestorePreflightArguments::access);
        FileContent.Local file = SnapshotArgument.of(call);
        SnapshotSummary snapshot = SnapshotSummary.of(file.file());
        List<MemberToRestore> members =
                Parallel.all(
                        host.partitionHosts(),
                        h -> MemberToRestore.on(h, discovery, connections.of(h).unit()));
        // A play may have only some of the hosts, so that one with a quorum is enough.
        List<QuorumProbe> quorum =
                Parallel.all(
                        host.partitionHosts(),
                        h -> QuorumProbe.at(h, connections.of(h), QuorumProbe.CERTAIN));
        RestoredCluster cluster =
                RestoredCluster.of(
                        snapshot,
                        file.size(),
                        members,
                        quorum.stream().anyMatch(QuorumProbe::serves),
                        call.args().whileServing(),
                        Instant.now());
        return new State(
                call.resumedText("token")
                        .map(RestoreToken::new)
                        .map(cluster::resuming)
                        .orElse(cluster),
                QuorumProbe.inconclusive(quorum));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RestorePreflightArguments> call) {
        RestoredCluster cluster = state.cluster;
        if (cluster.isDone() || call.done().isPresent()) {
            return new Change.None<>();
        }
        List<ClusterProblem> problems = new ArrayList<>(cluster.problems());
        if (call.resumed().isPresent()) {
            problems.addAll(cluster.resumeProblems());
        }
        if (!problems.isEmpty()) {
            return new Change.Blocked<>(
                    ClusterProblem.seen(problems), ClusterProblem.help(problems));
        }
        if (cluster.lacksMembers()) {
            return new Change.None<>();
        }
        if (cluster.serves() && !call.args().whileServing()) {
            return new Change.Blocked<>(
                    "the cluster serves: a restore would stop it, and lose all writes since the"
                            + " snapshot was taken",
                    QuorumProbe.ALL_THE_SAME);
        }
        if (!state.inconclusive.isEmpty() && !call.args().whileServing()) {
            return new Change.Blocked<>(
                    QuorumProbe.explain(state.inconclusive),
                    "see etcd-health.yml; " + QuorumProbe.ALL_THE_SAME);
        }
        return new Change.Some<>(warnings(cluster), state, Set.of());
    }

    /** Told once, for whoever reads the plan. */
    private static List<Act> warnings(RestoredCluster cluster) {
        SnapshotSummary snapshot = cluster.snapshot();
        List<Act> told = new ArrayList<>();
        told.add(
                Act.quiet(
                        Act.Kind.CHECK,
                        "outage",
                        "all members are stopped, and the cluster serves nobody until they run with"
                                + " the restored data"));
        told.add(
                Act.quiet(
                        Act.Kind.CHECK,
                        "data loss",
                        "every write since %s is lost: the snapshot ends there, at revision %d"
                                .formatted(TIME.format(snapshot.time()), snapshot.revision())));
        told.add(
                Act.quiet(
                        Act.Kind.CHECK,
                        "new cluster",
                        cluster.members().stream()
                                .map(MemberToRestore::host)
                                .collect(Collectors.joining(", "))));
        if (cluster.bumpRevision() == 0) {
            told.add(
                    Act.quiet(
                            Act.Kind.CHECK,
                            "caches",
                            "this etcd is too old to tell clients that the data is another one:"
                                    + " restart those that keep a cache, such as kube-apiserver and"
                                    + " controllers, afterwards"));
        }
        return told;
    }

    @Override
    public Value.Fields result(State state, ModuleCall<RestorePreflightArguments> call) {
        return new ResultBuilder()
                .put("members", state.cluster.initialCluster())
                .put("token", state.cluster.token().text())
                .put("bump_revision", state.cluster.bumpRevision())
                .put("revision", state.cluster.snapshot().revision())
                .fields();
    }

    /** The age, which a plan must not name: it would be another one when the plan is run. */
    @Override
    public Optional<Message> message(State state, ModuleCall<RestorePreflightArguments> call) {
        if (state.cluster.isDone()) {
            return Optional.empty();
        }
        Duration age = Duration.between(state.cluster.snapshot().time(), Instant.now());
        String told =
                age.toDays() > 1
                        ? QuantityText.count(age.toDays(), "day")
                        : age.toHours() > 1
                                ? QuantityText.count(age.toHours(), "hour")
                                : QuantityText.count(Math.max(0, age.toMinutes()), "minute");
        return Optional.of(new Message(new Value.Text("the snapshot is " + told + " old"), 0));
    }
}
