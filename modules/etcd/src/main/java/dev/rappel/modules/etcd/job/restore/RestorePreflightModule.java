package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Checks that a snapshot can be restored on the hosts of a play, and reports the resulting cluster
 * and the data loss.
 */
public record RestorePreflightModule(MemberDiscovery discovery, SnapshotReader snapshots)
        implements ReadOnlyModule<RestorePreflightArguments, RestorePreflightModule.State> {
    /**
     * The observed state of the cluster.
     *
     * @param mayServe whether it serves or may serve, or did when the run began that this one resumes
     * @param problems why it cannot be restored
     */
    record State(
            RestoreSource source,
            RestoredCluster cluster,
            boolean mayServe,
            List<ClusterProblem> problems,
            Notices notices) {
        State {
            problems = List.copyOf(problems);
        }
    }

    public static final ModuleSpec<RestorePreflightArguments> SPEC = ModuleSpec.of(
                    "etcd.restore_preflight", RestorePreflightArguments.class, """
                    Checks that a snapshot can be restored on the hosts of the play: the snapshot is \
                    intact and readable, each host has a matching etcd version and enough free space, \
                    each member would start and be reachable by its peers, and no quorum is serving, including among members outside the play. The hosts and \
                    the snapshot must belong to one cluster, and no member may have newer data. Reports the snapshot's contents and the \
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
                    Outputs.bool("auth", "Whether authentication is enabled in the snapshot."),
                    Outputs.bool(
                            "may_serve", "Whether the cluster was serving, or may have been, when the restore began."),
                    Outputs.bool("disarms", "Whether the snapshot has alarms that `etcd.restored_alarms` can disarm."),
                    Outputs.text("survivor", "The host whose data is restored; empty without `snapshot_from`."),
                    Outputs.text(RestoreSource.RESULT, "The file in which `etcd.salvage` is to save that data."));

    @Override
    public ModuleSpec<RestorePreflightArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RestorePreflightArguments> call) {
        return new ObservationMethod.Direct<>(
                host -> new RestoreInspection(host, call, discovery, snapshots).inspect());
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RestorePreflightArguments> call) {
        RestoredCluster cluster = state.cluster;
        if (cluster.isDone() || call.done().isPresent()) {
            return new Change.None<>();
        }
        if (!state.problems.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(state.problems), ClusterProblem.help(state.problems));
        }
        return cluster.lacksMembers()
                ? new Change.None<>()
                : new Change.Some<>(RestoreSummary.of(cluster), state, Set.of());
    }

    @Override
    public Notices notices(State state, ModuleCall<RestorePreflightArguments> call) {
        return state.notices;
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RestorePreflightArguments> call) {
        Optional<Path> file = state.source.file(call.args().directory(), state.cluster.token());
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
                .put("may_serve", state.mayServe)
                // A resumed run may find all members restored before it has disarmed the alarms.
                .put(
                        "disarms",
                        RestoreNotices.canDisarm(state.cluster, call.args())
                                && (!state.cluster.isDone() || call.resumed().isPresent()))
                .put(
                        "survivor",
                        file.isEmpty()
                                ? ""
                                : state.cluster
                                        .snapshot()
                                        .salvage()
                                        .map(SnapshotSummary.Salvage::host)
                                        .orElse(""))
                .put(RestoreSource.RESULT, file.map(Path::toString).orElse(""))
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
                    : Optional.of(new Message(new Value.Text(RestoreSummary.alreadyRestored(state.cluster)), 0));
        }
        SnapshotSummary snapshot = state.cluster.snapshot();
        if (snapshot.salvage().isPresent()) {
            return Optional.of(
                    new Message(new Value.Text(snapshot.describe() + " ends at " + state.source.describeEnd()), 0));
        }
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
