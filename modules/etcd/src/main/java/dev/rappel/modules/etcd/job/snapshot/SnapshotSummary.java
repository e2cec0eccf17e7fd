package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.LogPosition;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A verified snapshot and its metadata.
 *
 * @param content the uncompressed file, which is sent to the hosts
 * @param hasHash false for a copy of a member's database file
 * @param sha256 the hash of the database
 * @param revision the latest revision
 * @param time when it was taken; empty without a metadata file
 * @param modified the file's modification time, which is that of the copy if the file was copied
 * @param minor the version of the member that it was taken from; empty without a metadata file
 * @param cluster the ID of the cluster that it was taken from; empty without a metadata file
 * @param machines those of its members' hosts; empty if they were not recorded
 * @param omitsV2Keys whether its cluster is known to have had v2 keys
 * @param position that of the last entry of its cluster's log that it contains
 * @param salvage present if it is made from the files of a member
 */
public record SnapshotSummary(
        FileContent.Local content,
        boolean hasHash,
        String sha256,
        long revision,
        Optional<Instant> time,
        Instant modified,
        Optional<MinorVersion> minor,
        Optional<String> cluster,
        List<MachineIdentity> machines,
        boolean omitsV2Keys,
        BackendSummary backend,
        LogPosition position,
        Optional<Salvage> salvage) {
    /** @param end that of the member's log */
    public record Salvage(String host, LogPosition end) {}

    /** Describes a snapshot that has yet to be made. Its content has a size, but is no file yet. */
    public static SnapshotSummary beforeSalvage(
            Salvage salvage,
            long size,
            Optional<MinorVersion> minor,
            Optional<String> cluster,
            BackendSummary backend) {
        return new SnapshotSummary(
                new FileContent.Local(Path.of(salvage.host() + ".db"), "", size),
                true,
                "",
                backend.revision(),
                Optional.empty(),
                Instant.EPOCH,
                minor,
                cluster,
                List.of(),
                false,
                backend,
                salvage.end(),
                Optional.of(salvage));
    }

    /** Identifies its data. That of a salvaged snapshot is known before the file exists. */
    public String identity() {
        return salvage.isEmpty() ? sha256 : "%s %d %d".formatted(cluster.orElse(""), position.term(), position.index());
    }

    /** Returns the revision at which a cluster starts if it is restored with this bump. */
    public long revisionAfter(long bump) {
        return Math.max(revision, backend.lastKeyRevision() + bump);
    }

    /** Returns what a message calls it. */
    public String describe() {
        return salvage.map(origin -> "the data of " + origin.host()).orElse("the snapshot");
    }

    /**
     * Returns the minor version of its data, which is older than that of its member during a version change; empty
     * without a metadata file.
     */
    public Optional<MinorVersion> dataMinor() {
        return minor.map(source -> !EtcdVersions.STORAGE_VERSION.includes(source)
                ? source
                // A member removes the storage version when it converts its data for 3.5.
                : backend.storage()
                        .filter(format -> format.compareTo(source) <= 0)
                        .orElseGet(() -> EtcdVersions.LAST_WITHOUT_STORAGE_VERSION));
    }

    /** Returns a copy that counts as a snapshot of this version. */
    public SnapshotSummary restoredBy(Optional<MinorVersion> version) {
        return new SnapshotSummary(
                content,
                hasHash,
                sha256,
                revision,
                time,
                modified,
                version,
                cluster,
                machines,
                omitsV2Keys,
                backend,
                position,
                salvage);
    }

    /** Verifies and reads a snapshot.
     *
     * @param given the file that the user named
     * @param content that file, or its decompressed copy
     */
    static SnapshotSummary of(Path given, FileContent.Local content) throws Failure, IOException {
        SnapshotMetadataFile metadata = new SnapshotMetadataFile(given);
        if (!Files.exists(metadata.file())) {
            metadata = new SnapshotMetadataFile(Path.of(given.toString().replaceFirst("\\.gz$", "")));
        }
        metadata.requireReadable();
        // A snapshot that Rappel took always ends with a hash, so one without it is truncated.
        SnapshotFile file = metadata.sha256().isEmpty()
                ? SnapshotFile.verifiedOrDatabase(content.file())
                : SnapshotFile.verified(content.file());
        BackendSummary backend = file.backend();
        boolean describesIt = metadata.sha256().equals(file.sha256());
        Optional<Salvage> salvage = describesIt ? metadata.salvage() : Optional.empty();
        LogPosition applied =
                new LogPosition(0, file.read(BackendProgress::read).index());
        return new SnapshotSummary(
                content,
                file.hasHash(),
                file.sha256(),
                Math.max(backend.revision(), metadata.revision()),
                metadata.time().filter(_ -> describesIt),
                Files.getLastModifiedTime(given).toInstant(),
                MinorVersion.parse(metadata.serverVersion()),
                metadata.cluster().filter(_ -> describesIt),
                describesIt ? metadata.machines() : List.of(),
                describesIt && metadata.omitsV2Keys(),
                backend,
                salvage.map(Salvage::end).orElse(applied),
                salvage);
    }
}
