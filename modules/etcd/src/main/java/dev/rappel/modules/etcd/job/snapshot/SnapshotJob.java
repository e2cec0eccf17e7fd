package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.module.Variables;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.SnapshotDownload;
import dev.rappel.modules.etcd.cluster.consistency.ComparisonRequest;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One run of a job: compares the members, saves and verifies a snapshot, tests and uploads it, and only then prunes older ones. */
final class SnapshotJob {
    private static final NoteKind MEMBER_DOWN = new NoteKind("etcd-backup-member-down");
    private static final NoteKind RELATED_LOSS = new NoteKind("etcd-backup-related-cluster");

    private final HostAccess host;
    private final SnapshotArguments args;
    private final Variables variables;
    private final MemberAccessByHost connections;
    private final Path directory;
    private final String name;
    private final SnapshotRetention retention;

    private final Optional<RemoteSnapshots> remote;

    private record Download(StoredSnapshot stored, SnapshotFile content, Notices notices) {}

    /** The member to take the snapshot from, and the hosts of its cluster. */
    private record Source(MemberReport.Answered member, List<SnapshotHost> hosts) {
        String clusterId() {
            return MemberStatus.hex(member.status().cluster());
        }

        SnapshotHost host() {
            return hosts.stream()
                    .filter(host -> host.name().equals(member.host()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /**
     * The snapshots with the cluster's ID before the new one.
     *
     * @param remoteFailure why the remote could not be listed
     */
    private record Earlier(SnapshotHistory local, SnapshotHistory remote, Optional<Failure> remoteFailure) {
        StoredSnapshot.Losses lossesBefore(long revision) {
            return local.lossesBefore(revision).and(remote.lossesBefore(revision));
        }

        OtherSnapshots others(String job) {
            return OtherSnapshots.of(Stream.concat(local.others().stream(), remote.others().stream())
                    .filter(other -> other.job().equals(job))
                    .toList());
        }
    }

    SnapshotJob(HostAccess host, ModuleCall<SnapshotArguments> call) {
        this.host = host;
        this.args = call.args();
        this.variables = call.variables();
        this.connections = MemberAccessByHost.of(call);
        this.directory = args.directory();
        this.name = args.job().isEmpty() ? call.playbook() : args.job();
        this.retention = args.retention();
        this.remote =
                RemotePath.parse(args.remote()).map(path -> new RemoteSnapshots(path, new Rclone(args.timeout())));
    }

    /** Describes what a run would do now, without writing anything. */
    String preview(ClusterState cluster) throws Failure, InterruptedException {
        Source source = source(cluster);
        List<String> lines =
                new ArrayList<>(List.of("a verified snapshot" + (name.isEmpty() ? "" : " for the job " + name)));
        if (args.testRestore()) {
            lines.add("test-restored in a temporary directory on a member's host");
        }
        remote.ifPresent(copies -> lines.add("copied to " + copies.directory() + " and read back"
                + (args.pruneRemote() ? "" : "; nothing is deleted there")));
        retention.describe().ifPresent(limits -> lines.add("keeps, per job and cluster, " + limits));
        try {
            Earlier earlier = earlier(source);
            long revision = source.member.status().revision();
            StoredSnapshot next = new StoredSnapshot(
                    directory,
                    name,
                    source.clusterId(),
                    source.hosts,
                    source.member.clusterVersion(),
                    earlier.lossesBefore(revision),
                    revision,
                    Instant.now());
            earlier.remoteFailure.ifPresent(failure ->
                    lines.add("fails once it is saved, unless the remote answers by then: " + failure.getMessage()));
            earlier.others(name).describe().ifPresent(others -> lines.add("keeps " + others));
            retention.expired(earlier.local.own(), next).forEach(old -> lines.add("deletes " + old.name()));
            expiredOnRemote(earlier, next)
                    .forEach(old -> lines.add("deletes " + remote.orElseThrow().locate(old)));
        } catch (IOException reportedByRun) {
            // A directory that cannot be listed fails the run before anything is deleted.
        }
        return String.join("\n", lines);
    }

    SnapshotResult run(SharedSnapshots shared, TestRestore testRestore) throws Failure, InterruptedException {
        ClusterState cluster = SplitCheck.requireUnsplit(new Etcd(host, connections));
        Source source = source(cluster);
        // Clusters with one ID take turns, but only the hosts of one of them share a snapshot.
        Object request = List.of(
                source.hosts,
                directory,
                remote,
                args.pruneRemote(),
                name,
                retention,
                args.preferFollower(),
                args.compare(),
                args.testRestore());
        SnapshotResult result = shared.take(source.clusterId(), request, starting -> {
            if (args.compare()) {
                new DataComparator(new Etcd(host, connections))
                        .compareOncePerRun(new ComparisonRequest(
                                ComparisonPurpose.BEFORE_CHANGE,
                                new HashSettings(args.hashTimeout(), variables.read(ImpactSettings.class))))
                        .requireAgreement(Failure.Kind.FAILED);
            }
            starting.run();
            return takeFromAnyMember(cluster, source, testRestore);
        });
        host.reportOutcome(result.describe());
        cluster.unresponsive().forEach(down -> host.reportNote(MEMBER_DOWN.of(down.host() + " did not answer")));
        return result;
    }

    /** Whether the job has a snapshot of this cluster with the revision, as after a later run has pruned this run's. */
    boolean hasSnapshotSince(long revision) throws InterruptedException {
        try {
            return local(source(new Etcd(host, connections).survey())).own().stream()
                    .anyMatch(other -> other.job().equals(name) && other.revision() >= revision);
        } catch (IOException | Failure unknown) {
            return false;
        }
    }

    private Source source(ClusterState cluster) throws Failure, InterruptedException {
        MemberReport.Answered member = SnapshotSource.choose(cluster, host.name(), args.preferFollower());
        return new Source(member, SnapshotHost.of(new Etcd(host, connections), cluster, member.host()));
    }

    /** Starts again, on the next member, if a stream gives way to a defragmentation or loses its link. */
    private SnapshotResult takeFromAnyMember(ClusterState cluster, Source first, TestRestore testRestore)
            throws Failure, InterruptedException {
        List<MemberReport.Answered> members = SnapshotSource.inOrder(
                cluster,
                host.name(),
                args.preferFollower(),
                new DataComparator(new Etcd(host, connections)).confirmed(cluster));
        // A scheduled defragmentation visits the members in turn, and may meet the snapshot on each.
        int attempts = members.size() + 1;
        for (int attempt = 0; ; attempt++) {
            MemberReport.Answered member = members.get(attempt % members.size());
            try {
                return take(new Source(member, first.hosts), testRestore);
            } catch (Failure failure) {
                boolean isInterrupted = failure.is(SnapshotDownload.Reason.DEFRAGMENTATION)
                        || failure.is(RpcReason.CONNECTION_CLOSED)
                        || failure.kind() == Failure.Kind.UNREACHABLE;
                if (!isInterrupted || attempt + 1 == attempts) {
                    throw failure;
                }
                host.reportProgress("starting the snapshot again, because " + failure.what());
            }
        }
    }

    private SnapshotResult take(Source source, TestRestore testRestore) throws Failure, InterruptedException {
        HostAccess member = host.partitionHosts().stream()
                .filter(other -> other.name().equals(source.member.host()))
                .findFirst()
                .orElseThrow();
        Earlier earlier;
        Download download;
        Notices idChange;
        try {
            Files.createDirectories(directory);
            SnapshotClaim.deleteAbandoned(directory, source.clusterId(), Instant.now());
            earlier = earlier(source);
            download = download(member, source, earlier);
            // A fleet may share the directory, so only a cluster's first snapshot is compared with all the others.
            idChange = earlier.local.own().isEmpty() ? dataLossWithNewId(download.stored()) : Notices.NONE;
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot save the snapshot in " + directory)
                    .why(
                            e instanceof NoSuchFileException
                                    ? "the directory cannot be created"
                                    : String.valueOf(e.getMessage()))
                    .help("check that the directory is writable and has free space: df -h " + directory);
        }
        VerifiedSnapshots.of(host).add(download.content());
        StoredSnapshot taken = download.stored();
        if (args.testRestore()) {
            test(testRestore, member, download.content());
        }
        Optional<Failure> uploadFailure =
                earlier.remoteFailure.isPresent() ? earlier.remoteFailure : upload(taken, earlier);
        List<String> preserved = new ArrayList<>();
        earlier.local
                .beforeDataLoss(taken)
                .forEach(old -> preserved.add(old.file().toString()));
        remote.ifPresent(
                copies -> earlier.remote.beforeDataLoss(taken).forEach(old -> preserved.add(copies.locate(old))));
        return new SnapshotResult(
                taken,
                download.content(),
                member.name(),
                args.testRestore(),
                remote.map(copies -> new SnapshotResult.RemoteCopy(copies.locate(taken), uploadFailure)),
                uploadFailure.isPresent() ? SnapshotResult.Pruning.NONE : prune(earlier, taken),
                preserved,
                earlier.others(name),
                download.notices().and(idChange).and(dataLoss(earlier, taken, preserved)));
    }

    private Notices dataLossWithNewId(StoredSnapshot taken) throws IOException {
        return SnapshotHistory.lostWithClusterId(StoredSnapshot.listAll(directory), taken)
                .map(last -> Notices.of(BackupHazards.AFTER_DATA_LOSS.of(
                        "the members have another cluster ID and a lower revision than in %s, so they have lost data"
                                .formatted(last.file()))))
                .orElse(Notices.NONE);
    }

    /** @param preserved the locations of the snapshots from before the loss */
    private static Notices dataLoss(Earlier earlier, StoredSnapshot taken, List<String> preserved) {
        if (preserved.isEmpty()) {
            return Notices.NONE;
        }
        String text = "the cluster's revision has decreased, so it has lost data; kept until you delete it: "
                + SnapshotResult.names(preserved);
        boolean isCertain = Stream.of(earlier.local, earlier.remote)
                .anyMatch(history ->
                        !SnapshotRetention.beforeDataLoss(history.own(), taken).isEmpty());
        // Snapshots that share only a machine ID or an address with it may be those of a clone.
        return Notices.of(
                isCertain ? BackupHazards.AFTER_DATA_LOSS.of(text) : RELATED_LOSS.of("unless it is a clone, " + text));
    }

    /** A remote that fails does not prevent the local snapshot. */
    private Earlier earlier(Source source) throws IOException, InterruptedException {
        SnapshotHistory local = local(source);
        try {
            List<StoredSnapshot> copies = remote.isPresent() ? remote.get().list(source.clusterId()) : List.of();
            return new Earlier(local, SnapshotHistory.of(copies, source.hosts), Optional.empty());
        } catch (Failure failure) {
            return new Earlier(local, SnapshotHistory.EMPTY, Optional.of(failure));
        }
    }

    private SnapshotHistory local(Source source) throws IOException {
        return SnapshotHistory.of(StoredSnapshot.list(directory, source.clusterId()), source.hosts);
    }

    private Optional<Failure> upload(StoredSnapshot taken, Earlier earlier) throws InterruptedException {
        try {
            if (remote.isPresent()) {
                host.reportProgress("copying the snapshot to " + remote.get().directory());
                remote.get().upload(taken, earlier.remote.equals(SnapshotHistory.EMPTY));
            }
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(failure);
        }
    }

    private Download download(HostAccess member, Source source, Earlier earlier)
            throws Failure, InterruptedException, IOException {
        String cluster = source.clusterId();
        // Another cluster with this ID may upload the same revision in the same second, from another directory.
        Optional<String> tag = remote.map(_ -> source.host().tag());
        try (EtcdClient rpc = new Etcd(member, connections).client();
                SnapshotDownload stream = SnapshotDownload.open(
                        new Etcd(member, connections),
                        rpc,
                        source.member.status().dbSize());
                Parallel.Pending<String> version = Parallel.start(rpc::clusterVersion);
                Parallel.Pending<SourceNotices> notices = Parallel.start(() ->
                        SourceNotices.of(new Etcd(member, connections), source.member.status(), rpc.endpoint()))) {
            // The snapshot contains every write that completed before this read.
            long revision = stream.rpc().linearizableRead(EtcdClient.CALL_TIMEOUT);
            MemberStatus status = stream.rpc().status();
            if (!MemberStatus.hex(status.cluster()).equals(cluster)) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "the member on " + member.name() + " has just left the cluster " + cluster)
                        .help("take the snapshot again");
            }
            String clusterVersion = version.get();
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            try (SnapshotClaim claim = SnapshotClaim.acquire(directory, cluster, now, revision, tag)) {
                SnapshotFile content = receive(stream, claim);
                StoredSnapshot stored = new StoredSnapshot(
                        claim.file(),
                        name,
                        cluster,
                        source.hosts,
                        clusterVersion,
                        earlier.lossesBefore(revision),
                        revision,
                        now);
                new SnapshotMetadataFile(claim.file())
                        .write(content, status, stored, notices.get().hasV2Keys());
                claim.publish();
                return new Download(
                        stored,
                        new SnapshotFile(claim.file(), content.size(), content.sha256()),
                        notices.get().notices());
            }
        }
    }

    private SnapshotFile receive(SnapshotDownload stream, SnapshotClaim claim)
            throws Failure, InterruptedException, IOException {
        try (FileChannel channel = claim.createPartialFile()) {
            SnapshotDigest digest = new SnapshotDigest();
            SyncingOutput out = new SyncingOutput(channel);
            stream.copyTo(
                    bytes -> {
                        digest.update(bytes.duplicate());
                        out.write(bytes);
                    },
                    args.timeout());
            channel.force(true);
            return SnapshotFile.verified(claim.partialFile(), digest);
        }
    }

    private void test(TestRestore testRestore, HostAccess member, SnapshotFile snapshot)
            throws Failure, InterruptedException {
        host.reportProgress("test-restoring the snapshot on " + member.name());
        try {
            testRestore.run(member, connections.of(member).unit(), snapshot, args.timeout());
        } catch (Failure failure) {
            throw Failure.of(Failure.Kind.FAILED, "the test restore on " + member.name() + " failed")
                    .why(failure.getMessage() + "; " + snapshot.file() + " is kept, and nothing was pruned")
                    .help(failure.help())
                    .cause(failure);
        }
    }

    private List<StoredSnapshot> expiredOnRemote(Earlier earlier, StoredSnapshot taken) {
        return args.pruneRemote() ? retention.expired(earlier.remote.own(), taken) : List.of();
    }

    private SnapshotResult.Pruning prune(Earlier earlier, StoredSnapshot taken) throws InterruptedException {
        List<String> deleted = new ArrayList<>();
        try {
            for (StoredSnapshot old : retention.expired(earlier.local.own(), taken)) {
                if (old.delete()) {
                    deleted.add(old.file().toString());
                }
            }
            for (StoredSnapshot old : expiredOnRemote(earlier, taken)) {
                if (remote.orElseThrow().delete(old)) {
                    deleted.add(remote.orElseThrow().locate(old));
                }
            }
            return new SnapshotResult.Pruning(deleted, Optional.empty());
        } catch (IOException e) {
            return new SnapshotResult.Pruning(
                    deleted,
                    Optional.of(Failure.of(Failure.Kind.FAILED, "cannot delete an old snapshot")
                            .why(String.valueOf(e.getMessage()))
                            .help("check the permissions and attributes of that file, or delete it by hand")));
        } catch (Failure failure) {
            return new SnapshotResult.Pruning(
                    deleted,
                    Optional.of(failure.help("if the remote forbids deletion, leave it unpruned with"
                            + " -e etcd_backup_prune_remote=false (the task's `prune_remote`); otherwise "
                            + failure.help())));
        }
    }
}
