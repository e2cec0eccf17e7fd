package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The snapshots in a remote directory. One counts only once its metadata is there, which is uploaded after the snapshot
 * has been read back.
 */
record RemoteSnapshots(RemotePath directory, Rclone rclone) {
    /** Returns the snapshots with a cluster ID, as the remote's own metadata describes them. Their paths are bare names. */
    List<StoredSnapshot> list(String cluster) throws Failure, InterruptedException {
        Map<String, Long> sizes = rclone.sizes(directory);
        List<Path> names = sizes.keySet().stream()
                .filter(name -> name.matches("[\\w.-]+") && sizes.containsKey(SnapshotMetadataFile.nameFor(name)))
                .map(Path::of)
                .filter(name -> SnapshotClaim.isSnapshotOf(cluster, name))
                .toList();
        try {
            Path copies = Files.createTempDirectory("rappel-metadata");
            try {
                rclone.download(
                        directory,
                        names.stream()
                                .map(Path::toString)
                                .map(SnapshotMetadataFile::nameFor)
                                .toList(),
                        copies);
                return names.stream()
                        .flatMap(name -> new SnapshotMetadataFile(copies.resolve(name))
                                .describing(name, sizes.getOrDefault(name.toString(), -1L)).stream())
                        .filter(snapshot -> snapshot.cluster().equals(cluster))
                        .toList();
            } finally {
                DirectoryDeleter.delete(copies);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot store the metadata from " + directory)
                    .because(e);
        }
    }

    /** @param first whether the directory may not exist yet */
    void upload(StoredSnapshot snapshot, boolean first) throws Failure, InterruptedException {
        if (first) {
            rclone.tryToCreate(directory);
        }
        for (Path file : List.of(snapshot.file(), new SnapshotMetadataFile(snapshot.file()).file())) {
            RemotePath target = directory.resolve(String.valueOf(file.getFileName()));
            if (!rclone.upload(file, target)) {
                throw Failure.of(Failure.Kind.FAILED, target + " does not read back as it was uploaded")
                        .help("check the storage, and delete that file");
            }
        }
    }

    /** Deletes a snapshot and its metadata. Returns false if another run has already deleted it. */
    boolean delete(StoredSnapshot snapshot) throws Failure, InterruptedException {
        boolean existed = rclone.delete(directory.resolve(snapshot.name()));
        rclone.delete(directory.resolve(SnapshotMetadataFile.nameFor(snapshot.name())));
        return existed;
    }

    String locate(StoredSnapshot snapshot) {
        return directory.resolve(snapshot.name()).toString();
    }
}
