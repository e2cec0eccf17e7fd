package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.consistency.DataComparator;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.rpc.TimeLimitHelp;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One run of a job: compares the members, saves and verifies a snapshot, tests and uploads it, and only then prunes older ones. */
final class SnapshotJob {
    private final HostAccess host;
    private final SnapshotArguments args;
    private final MemberAccessByHost connections;
    private final Path directory;
    private final String name;
    private final SnapshotRetention retention;

    private final Optional<RemoteSnapshots> remote;

    private record Download(StoredSnapshot stored, SnapshotFile content) {}

    /**
     * The cluster's snapshots before the new one.
     *
     * @param remoteFailure why the remote could not be listed
     */
    private record Earlier(List<StoredSnapshot> local, List<StoredSnapshot> remote, Optional<Failure> remoteFailure) {
        int nextGeneration(long revision) {
            return Math.max(
                    StoredSnapshot.generationAfter(local, revision), StoredSnapshot.generationAfter(remote, revision));
        }
    }

    SnapshotJob(HostAccess host, ModuleCall<SnapshotArguments> call) {
        this.host = host;
        this.args = call.args();
        this.connections = MemberAccessByHost.of(call, SnapshotArguments::access);
        this.directory = args.directory();
        this.name = args.job().isEmpty() ? call.playbook() : args.job();
        this.retention = args.retention();
        this.remote =
                RemotePath.parse(args.remote()).map(path -> new RemoteSnapshots(path, new Rclone(args.timeout())));
    }

    /** Describes what a run would do now, without writing anything. */
    String preview(MemberReport.Answered source) throws InterruptedException {
        List<String> lines =
                new ArrayList<>(List.of("a verified snapshot" + (name.isEmpty() ? "" : " for the job " + name)));
        if (args.testRestore()) {
            lines.add("test-restored in a temporary directory on a member's host");
        }
        remote.ifPresent(copies -> lines.add("copied to " + copies.directory() + " and read back"));
        retention.describe().ifPresent(limits -> lines.add("keeps, per job and cluster, " + limits));
        try {
            Earlier earlier = earlier(source);
            long revision = source.status().revision();

            StoredSnapshot next = new StoredSnapshot(
                    directory,
                    name,
                    clusterId(source),
                    source.clusterVersion(),
                    earlier.nextGeneration(revision),
                    revision,
                    Instant.now());
            earlier.remoteFailure.ifPresent(failure -> lines.add("warning: " + failure.getMessage()));
            retention.expired(earlier.local, next).forEach(old -> lines.add("deletes " + old.name()));
            remote.ifPresent(copies ->
                    retention.expired(earlier.remote, next).forEach(old -> lines.add("deletes " + copies.locate(old))));
        } catch (IOException reportedByRun) {
            // A directory that cannot be listed fails the run before anything is deleted.
        }
        return String.join("\n", lines);
    }

    SnapshotResult run(SharedSnapshots shared, TestRestore testRestore) throws Failure, InterruptedException {
        ClusterState cluster = ClusterQuery.at(host, connections);
        MemberReport.Answered source = SnapshotSource.choose(cluster, host.name(), args.preferFollower());
        Object request =
                List.of(directory, remote, name, retention, args.preferFollower(), args.compare(), args.testRestore());
        SnapshotResult result = shared.take(clusterId(source), request, starting -> {
            if (args.compare()) {
                new DataComparator(host, connections)
                        .hashesOncePerRun(args.hashTimeout())
                        .requireAgreement(Failure.Kind.FAILED);
            }
            starting.run();
            return take(source, testRestore);
        });
        host.reportOutcome(result.describe()
                + cluster.unresponsive().stream()
                        .map(down -> "; warning: " + down.host() + " did not answer")
                        .collect(Collectors.joining()));
        return result;
    }

    private SnapshotResult take(MemberReport.Answered source, TestRestore testRestore)
            throws Failure, InterruptedException {
        HostAccess member = host.partitionHosts().stream()
                .filter(other -> other.name().equals(source.host()))
                .findFirst()
                .orElseThrow();
        Earlier earlier;
        Download download;
        try {
            Files.createDirectories(directory);
            SnapshotClaim.deleteAbandoned(directory, clusterId(source), Instant.now());
            earlier = earlier(source);
            download = download(member, clusterId(source), earlier);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot save the snapshot in " + directory)
                    .why(
                            e instanceof NoSuchFileException
                                    ? "the directory cannot be created"
                                    : String.valueOf(e.getMessage()))
                    .help("check that the directory is writable and has free space: df -h " + directory);
        }
        StoredSnapshot taken = download.stored();
        if (args.testRestore()) {
            test(testRestore, member, download.content());
        }
        Optional<Failure> uploadFailure = earlier.remoteFailure.isPresent() ? earlier.remoteFailure : upload(taken);
        List<String> preserved = new ArrayList<>();
        SnapshotRetention.beforeDataLoss(earlier.local, taken)
                .forEach(old -> preserved.add(old.file().toString()));
        remote.ifPresent(copies -> SnapshotRetention.beforeDataLoss(earlier.remote, taken)
                .forEach(old -> preserved.add(copies.locate(old))));
        return new SnapshotResult(
                taken,
                download.content(),
                member.name(),
                args.testRestore(),
                remote.map(copies -> new SnapshotResult.RemoteCopy(copies.locate(taken), uploadFailure)),
                uploadFailure.isPresent() ? List.of() : prune(earlier, taken),
                preserved);
    }

    /** A remote that fails does not prevent the local snapshot. */
    private Earlier earlier(MemberReport.Answered source) throws IOException, InterruptedException {
        List<StoredSnapshot> local = StoredSnapshot.list(directory, clusterId(source));
        try {
            return new Earlier(
                    local, remote.isPresent() ? remote.get().list(clusterId(source)) : List.of(), Optional.empty());
        } catch (Failure failure) {
            return new Earlier(local, List.of(), Optional.of(failure));
        }
    }

    private Optional<Failure> upload(StoredSnapshot taken) throws InterruptedException {
        try {
            if (remote.isPresent()) {
                host.reportProgress("copying the snapshot to " + remote.get().directory());
                remote.get().upload(taken);
            }
            return Optional.empty();
        } catch (Failure failure) {
            return Optional.of(failure);
        }
    }

    private static String clusterId(MemberReport.Answered member) {
        return MemberStatus.hex(member.status().cluster());
    }

    private Download download(HostAccess member, String cluster, Earlier earlier)
            throws Failure, InterruptedException, IOException {
        try (EtcdClient rpc = MemberConnector.open(member, connections);
                Parallel.Pending<String> version = Parallel.start(rpc::clusterVersion)) {
            // The snapshot contains every write that completed before this read.
            long revision = rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
            MemberStatus status = rpc.status();
            if (!MemberStatus.hex(status.cluster()).equals(cluster)) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "the member on " + member.name() + " has just left the cluster " + cluster)
                        .help("take the snapshot again");
            }
            String clusterVersion = version.get();
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            try (SnapshotClaim claim = SnapshotClaim.acquire(directory, cluster, now, revision)) {
                receive(rpc, claim.partialFile());
                SnapshotFile content = SnapshotFile.verified(claim.partialFile());
                StoredSnapshot stored = new StoredSnapshot(
                        claim.file(), name, cluster, clusterVersion, earlier.nextGeneration(revision), revision, now);
                new SnapshotMetadataFile(claim.file()).write(content, status, stored);
                claim.publish();
                return new Download(stored, new SnapshotFile(claim.file(), content.size(), content.sha256()));
            }
        }
    }

    private void receive(EtcdClient rpc, Path part) throws Failure, InterruptedException, IOException {
        try (FileChannel channel = FileChannel.open(
                part,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            OutputStream out = new BufferedOutputStream(new SyncingOutput(channel), 1 << 18);
            try {
                rpc.snapshot(out, args.timeout());
            } catch (Failure failure) {
                throw TimeLimitHelp.of(failure, args.timeout(), "etcd_snapshot_timeout");
            }
            out.flush();
            channel.force(true);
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

    /** Returns the locations of the snapshots that it has deleted. */
    private List<String> prune(Earlier earlier, StoredSnapshot taken) throws Failure, InterruptedException {
        List<String> deleted = new ArrayList<>();
        try {
            for (StoredSnapshot old : retention.expired(earlier.local, taken)) {
                if (old.delete()) {
                    deleted.add(old.file().toString());
                }
            }
            for (StoredSnapshot old : retention.expired(earlier.remote, taken)) {
                if (remote.orElseThrow().delete(old)) {
                    deleted.add(remote.orElseThrow().locate(old));
                }
            }
        } catch (IOException | Failure e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot delete an old snapshot")
                    .why(e.getMessage() + "; " + taken.file() + " was saved"
                            + (deleted.isEmpty() ? "" : "; deleted " + SnapshotResult.names(deleted)))
                    .help("check the permissions and attributes of that file, or delete it by hand");
        }
        return deleted;
    }
}
