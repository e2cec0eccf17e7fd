package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.binary.RollbackVersion;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.UnreadableWalEntries;
import dev.rappel.modules.etcd.member.passwords.PasswordLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Forces every member to write a Raft snapshot from which the rollback version can start. */
public record RaftSnapshotModule(MemberDiscovery discovery, LocalReleaseCache releases)
        implements ResultlessModule<RaftSnapshotArguments, RaftSnapshotModule.State> {
    /**
     * The etcd version whose log entries 3.7.0 to 3.7.3 cannot read. Enabling a downgrade to this version forces
     * every member to write a snapshot.
     */
    private static final MinorVersion AFFECTED_MINOR = EtcdVersions.WRITES_LEGACY_WAL_ENTRIES.lastMinor();

    /**
     * The state of the cluster.
     *
     * @param without the hosts whose members need a newer snapshot
     * @param shortening the act of {@link WalShortening}, if the downgrade that forces the snapshots needs it
     */
    public record State(ClusterState cluster, List<String> without, Optional<Act> shortening) {
        public State(ClusterState cluster, List<String> without) {
            this(cluster, without, Optional.empty());
        }

        public State {
            without = List.copyOf(without);
        }
    }

    public static final ModuleSpec<RaftSnapshotArguments> SPEC =
            ModuleSpec.of("etcd.raft_snapshot", RaftSnapshotArguments.class, """
                Ensures that every member has a raft snapshot from which the rollback \
                version can start. etcd 3.7.0 to 3.7.3 crash on log entries written by 3.5; \
                a newer snapshot skips them. If a member lacks one, a downgrade to 3.5 is \
                enabled, which makes every member write a snapshot, and then cancelled. No \
                member is restarted. For 3.4, a cluster with users needs a snapshot, or a \
                later member would replay their passwords as empty ones; log entries that \
                change nothing are appended until each member has written one.\
                """, """
                - name: Write raft snapshots that 3.7 can start from
                  etcd.raft_snapshot:
                    version: "3.7"
                  become: true
                  run_once: true
                """);

    @Override
    public ModuleSpec<RaftSnapshotArguments> spec() {
        return SPEC;
    }

    private static ArchiveRequest archiveRequest(ModuleCall<RaftSnapshotArguments> call) {
        return ArchiveRequest.of(
                call, call.args().archive().orElse(""), call.args().archiveOptions(), true);
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<RaftSnapshotArguments> call) {
        return releases.archives().downloaded(archiveRequest(call));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RaftSnapshotArguments> call) {
        MemberAccessByHost connections = MemberAccessByHost.of(call);
        MinorVersion to = MinorVersion.of(call.args().version());
        return new ObservationMethod.Direct<>(host -> {
            if (isForPasswords(call)) {
                ClusterState cluster = new Etcd(host, connections).survey();
                return new State(cluster, new PasswordLog(new Etcd(host, connections)).unsafeHosts(cluster));
            }
            List<HostAccess> all = host.partitionHosts();
            Optional<VersionNumber> release =
                    ArchiveVersionReader.given(releases.archives().get(host, archiveRequest(call)));
            List<Boolean> without = Parallel.all(all, h -> needsSnapshot(new Etcd(h, connections), to, release));
            ClusterState cluster = new Etcd(host, connections).survey();
            return new State(
                    cluster,
                    all.stream()
                            .filter(h -> without.get(all.indexOf(h)))
                            .map(HostAccess::name)
                            .toList(),
                    without.contains(true)
                            ? new WalShortening(host, connections, ImpactSettings.of(call)).plan(cluster)
                            : Optional.empty());
        });
    }

    /**
     * Whether the member would crash when started with the rollback version. One that already runs
     * it is safe.
     */
    private boolean needsSnapshot(Etcd etcd, MinorVersion to, Optional<VersionNumber> release)
            throws Failure, InterruptedException {
        Member member = discovery.on(etcd.host(), etcd.access().unit());
        boolean runs = member.runningMinor().filter(to::equals).isPresent();
        VersionNumber next = RollbackVersion.of(member, to, release).orElse(oldest(to));
        return !runs && UnreadableWalEntries.wouldCrash(etcd.host(), member, next);
    }

    private static boolean isForPasswords(ModuleCall<RaftSnapshotArguments> call) {
        return EtcdVersions.PLAINTEXT_PASSWORD_LOG.includes(
                MinorVersion.of(call.args().version()));
    }

    /** Returns the oldest patch release of a minor version, which is assumed when the actual release is unknown. */
    private static VersionNumber oldest(MinorVersion minor) {
        return VersionNumber.parse(minor + ".0").orElseThrow();
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RaftSnapshotArguments> call) {
        if (state.without.isEmpty()) {
            return new Change.None<>();
        } else if (isForPasswords(call)) {
            return new Change.Some<>(List.of(PasswordLog.act()), new State(state.cluster, List.of()), Set.of());
        }
        String hosts = String.join(", ", state.without);
        List<String> unresponsive =
                state.cluster.unresponsive().stream().map(MemberReport::host).toList();
        List<String> others = state.cluster.answered().stream()
                .filter(a -> !DowngradeProgress.is(a.status().version(), AFFECTED_MINOR.next()))
                .map(MemberReport::host)
                .toList();
        if (!unresponsive.isEmpty() || !others.isEmpty()) {
            return new Change.Blocked<>(
                    "etcd 3.7.0 to 3.7.3 crash at startup on the log of %s, which has entries written by"
                                    .formatted(hosts)
                            + " 3.5. A raft snapshot would skip them, but members write one"
                            + " only while all run %s, and %s %s not"
                                    .formatted(
                                            AFFECTED_MINOR.next(),
                                            String.join(
                                                    ", ",
                                                    Stream.concat(unresponsive.stream(), others.stream())
                                                            .toList()),
                                            unresponsive.size() + others.size() == 1 ? "does" : "do"),
                    (unresponsive.isEmpty() ? "" : "start etcd on " + String.join(", ", unresponsive) + " first; or ")
                            + "roll back to a later 3.7: -e etcd_old_archive=/path/to/etcd-v3.7.4-linux-amd64.tar.gz",
                    Change.Lifted.BY_HOST_ACTS);
        }
        Act force = NoticeableStep.ENABLE_DOWNGRADE.mark(Act.quiet(
                Act.Kind.CHANGE,
                "raft snapshots",
                "force a snapshot on every member: the log of "
                        + hosts
                        + " has entries written by 3.5, which crash 3.7.0 to 3.7.3"));
        return new Change.Some<>(
                Stream.concat(state.shortening.stream(), Stream.of(force)).toList(),
                new State(state.cluster, List.of()),
                Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RaftSnapshotArguments> call, Act act)
            throws Failure, InterruptedException {
        if (isForPasswords(call)) {
            new PasswordLog(Etcd.of(host, call))
                    .truncate(call.args().appending().raftSnapshotTimeout());
            return ModuleCall.nothing();
        }
        if (act.isPrecaution()) {
            new WalShortening(host, MemberAccessByHost.of(call), ImpactSettings.of(call))
                    .run(call.args().appending().raftSnapshotTimeout(), true);
            return ModuleCall.nothing();
        }
        DowngradeSwitch switching =
                new DowngradeSwitch(Etcd.of(host, call), call.args().timeout());
        switching.enable(AFFECTED_MINOR);
        switching.cancel();
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<RaftSnapshotArguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }
}
