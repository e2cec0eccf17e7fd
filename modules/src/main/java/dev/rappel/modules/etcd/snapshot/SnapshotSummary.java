package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a cluster that a snapshot holds.
 *
 * @param content the uncompressed file, which is sent to the hosts
 * @param hasHash false for a copy of a member's database file
 * @param sha256 of the database
 * @param revision the newest one
 * @param time when it was taken, as its metadata file says; without one, when the file was written
 * @param minor of the member that it was taken from; empty without a metadata file
 * @param cluster the id of the cluster that it was taken from; empty without a metadata file
 */
public record SnapshotSummary(
        FileContent.Local content,
        boolean hasHash,
        String sha256,
        long revision,
        Instant time,
        Optional<MinorVersion> minor,
        Optional<String> cluster,
        BackendSummary backend) {
    /**
     * Verifies a snapshot and reads it.
     *
     * @param given the file that the user named
     * @param content the same, or its decompressed copy
     */
    static SnapshotSummary of(Path given, FileContent.Local content) throws Failure, IOException {
        SnapshotMetadataFile metadata = new SnapshotMetadataFile(given);
        if (!Files.exists(metadata.file())) {
            metadata =
                    new SnapshotMetadataFile(Path.of(given.toString().replaceFirst("\\.gz$", "")));
        }
        // What Rappel took has a hash; without one it is truncated.
        SnapshotFile file =
                metadata.sha256().isEmpty()
                        ? SnapshotFile.verifiedOrDatabase(content.file())
                        : SnapshotFile.verified(content.file());
        BackendSummary backend = file.backend();
        boolean describesIt = metadata.sha256().equals(file.sha256());
        return new SnapshotSummary(
                content,
                file.hasHash(),
                file.sha256(),
                Math.max(backend.revision(), metadata.revision()),
                metadata.time().orElse(Files.getLastModifiedTime(given).toInstant()),
                MinorVersion.parse(metadata.serverVersion()),
                metadata.cluster().filter(_ -> describesIt),
                backend);
    }
}
