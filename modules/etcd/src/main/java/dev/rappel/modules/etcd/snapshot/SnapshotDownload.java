package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.health.DataComparison;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.rpc.TimeLimitHelp;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Set;

/**
 * Takes one snapshot: streams, syncs, verifies and renames it, writes its metadata, and applies the
 * retention limit.
 */
final class SnapshotDownload {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final HostAccess host;
    private final SnapshotArguments args;
    private final MemberAccessByHost connections;

    SnapshotDownload(HostAccess host, ModuleCall<SnapshotArguments> call) {
        this.host = host;
        this.args = call.args();
        this.connections = MemberAccessByHost.of(call, SnapshotArguments::access);
    }

    Value.MapValue run() throws Failure, InterruptedException {
        Path directory = args.folder().toAbsolutePath().normalize();
        ClusterState cluster = ClusterQuery.at(host, connections);
        DataComparison.compare(host, connections, cluster, args.hashTimeout());
        HostAccess voter = cluster.voterHost(host);
        try (EtcdClient rpc = MemberConnector.open(voter, connections)) {
            // The snapshot contains every write that completed before this read.
            long revision = rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
            MemberStatus status = rpc.status();
            String clusterVersion = rpc.clusterVersion();
            Files.createDirectories(directory);
            Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            String stem = "etcd-" + MemberStatus.hex(status.cluster());
            Path file = directory.resolve(stem + "-" + STAMP.format(now) + "-" + revision + ".db");
            Path part = directory.resolve(file.getFileName() + ".part");
            deletePartialFiles(directory, stem);
            SnapshotFile taken;
            try {
                receive(rpc, part);
                taken = SnapshotFile.verified(part);
                new SnapshotMetadataFile(file).write(taken, status, clusterVersion, revision, now);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
                sync(directory);
            } finally {
                Files.deleteIfExists(part);
            }
            SnapshotRetention.apply(file, stem, args.keep());
            host.reportOutcome(
                    "%s (%s, revision %d, verified)".formatted(file, QuantityText.size(taken.size()), revision));
            return new ResultBuilder()
                    .put("path", file.toString())
                    .put("sha256", taken.sha256())
                    .put("size", taken.size())
                    .put("revision", revision)
                    .fields();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot save the snapshot in " + directory)
                    .why(
                            e instanceof NoSuchFileException
                                    ? "the directory cannot be created"
                                    : String.valueOf(e.getMessage()))
                    .help("check that the directory is writable and has free space: df -h " + directory);
        }
    }

    /**
     * Deletes partial files left by killed runs. This is safe because only one run works on a
     * cluster at a time.
     */
    private static void deletePartialFiles(Path directory, String stem) throws IOException {
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(directory, stem + "-*.db.part")) {
            for (Path part : parts) {
                Files.deleteIfExists(part);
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

    /** Syncs a directory, which makes a rename in it durable. */
    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
