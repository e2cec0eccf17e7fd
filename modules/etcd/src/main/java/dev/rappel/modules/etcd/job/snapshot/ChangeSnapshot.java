package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The snapshot that Rappel saves by itself before a change of minor version. It is never pruned. */
public record ChangeSnapshot(
        @DefaultFromVariable("etcd_snapshot_first") @DefaultValue("true")
        boolean snapshotFirst,

        @DefaultFromVariable("etcd_backups") @DefaultValue("backups")
        Path backups,

        @DefaultFromVariable("etcd_snapshot_timeout") @DefaultValue("10m")
        Duration snapshotTimeout) {
    private static final String JOB = "before-version-change";

    /**
     * Checks the directory, without writing.
     *
     * @param size that of the database, in bytes
     */
    public void requireSpace(long size) throws Failure {
        Optional<String> problem = SnapshotDirectoryCheck.problem(backups, size);
        if (problem.isPresent()) {
            throw Failure.of(Failure.Kind.REFUSED, problem.get())
                    .help("choose another directory with -e etcd_backups=…");
        }
    }

    /** @throws Failure unless a voter serves */
    public static void requireSource(ClusterState cluster, String host) throws Failure {
        var _ = SnapshotSource.choose(cluster, host, false);
    }

    /**
     * Saves a snapshot as {@code etcd.snapshot} does, and returns its description.
     *
     * @param members the hosts of one cluster
     */
    public String save(Etcd etcd, List<HostAccess> members) throws Failure, InterruptedException {
        HostAccess inCluster = new ForwardingHost(etcd.host()) {
            @Override
            public List<HostAccess> partitionHosts() {
                return members;
            }

            // The snapshot is not the outcome of the task that needs it.
            @Override
            public void reportOutcome(String what) {}
        };
        Map<String, SnapshotArguments> byHost = members.stream()
                .collect(Collectors.toMap(
                        HostAccess::name, member -> arguments(etcd.on(member).access())));
        ModuleCall<SnapshotArguments> call = new ModuleCall<>(
                arguments(etcd.access()),
                Map.of(),
                Map.of(),
                Map.of(),
                Set.of(),
                Optional.empty(),
                name -> Optional.ofNullable(byHost.get(name)));
        return new SnapshotJob(inCluster, call)
                .run(new SharedSnapshots(), (_, _, _, _) -> {})
                .describe();
    }

    /** It compares no hashes: that stalls the members, and a copy of one of them is better than none. */
    private SnapshotArguments arguments(MemberAccess access) {
        return new SnapshotArguments(
                backups,
                JOB,
                0,
                Duration.ZERO,
                0,
                0,
                0,
                "",
                false,
                false,
                false,
                false,
                false,
                snapshotTimeout,
                snapshotTimeout,
                access);
    }

    /**
     * Copies the database of a stopped member, which {@code etcd-restore} takes like a snapshot, and returns its description.
     *
     * @param database its path on the host
     */
    public String copy(HostAccess host, String database) throws Failure, InterruptedException {
        Path directory = backups.toAbsolutePath().normalize();
        String owner = host.name().replaceAll("[^\\w.-]", "_");
        try {
            Files.createDirectories(directory);
            SnapshotClaim.deleteAbandoned(directory, owner, Instant.now());
            try (SnapshotClaim claim = SnapshotClaim.acquire(directory, owner, Instant.now(), 0, Optional.empty())) {
                download(host, database, claim.partialFile());
                SnapshotFile copy = SnapshotFile.verifiedOrDatabase(claim.partialFile());
                claim.publish();
                return "%s (%s, verified), a copy of the database on %s"
                        .formatted(claim.file(), QuantityText.size(copy.size()), host.name());
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot save the snapshot in " + directory)
                    .because(e)
                    .help("check that the directory is writable and has free space: df -h " + directory);
        }
    }

    private void download(HostAccess host, String database, Path target)
            throws Failure, InterruptedException, IOException {
        try (FileChannel file = FileChannel.open(
                target,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            // The channel is also the command's input, which is empty: a read at the file's position is at its end.
            ScriptResult reply = host.pipe("cat -- " + ShellWords.join(List.of(database)), file, snapshotTimeout);
            if (!reply.ok()) {
                throw Failure.of(Failure.Kind.FAILED, "cannot read " + database + " on " + host.name())
                        .why(reply.err().strip());
            }
            file.force(true);
        }
    }
}
