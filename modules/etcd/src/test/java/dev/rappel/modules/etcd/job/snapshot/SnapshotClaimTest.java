package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotClaimTest {
    private final Instant now = Instant.now();

    @TempDir
    Path directory;

    private SnapshotClaim claim() throws IOException {
        SnapshotClaim claim = SnapshotClaim.acquire(directory, "9", now, 7, Optional.empty());
        Files.createFile(claim.partialFile());
        return claim;
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void snapshots_of_one_revision_and_second_get_different_names() throws Exception {
        try (SnapshotClaim first = claim();
                SnapshotClaim second = claim()) {
            first.publish();
            second.publish();
        }
        try (SnapshotClaim third = claim()) {
            third.publish();
        }
        assertThat(files()).hasSize(3).allMatch(name -> SnapshotClaim.isSnapshotOf("9", Path.of(name)));
    }

    @Test
    void a_snapshot_that_is_not_published_leaves_nothing() throws Exception {
        try (SnapshotClaim claim = claim()) {
            Files.createFile(new SnapshotMetadataFile(claim.file()).file());
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void only_the_files_of_a_killed_run_are_deleted() throws Exception {
        List<String> killed = List.of("etcd-9-a.db.lock", "etcd-9-a.db.part", "etcd-9-a.db.json", "etcd-9-b.db.lock");
        List<String> kept = List.of("etcd-9-b.db", "etcd-9-b.db.json", "etcd-8-c.db.lock", "etcd-8-c.db.part");
        for (String name : Stream.concat(killed.stream(), kept.stream()).toList()) {
            Files.createFile(directory.resolve(name));
        }
        try (SnapshotClaim running = claim()) {
            SnapshotClaim.deleteAbandoned(directory, "9", now.plus(Duration.ofDays(9)));
            assertThat(running.partialFile()).exists();
        }
        assertThat(files()).containsExactlyInAnyOrderElementsOf(kept);
    }

    @Test
    void a_partial_file_without_a_lock_is_deleted_after_a_day() throws Exception {
        Path part = Files.createFile(directory.resolve("etcd-9-a.db.part"));
        SnapshotClaim.deleteAbandoned(directory, "9", now);
        assertThat(part).exists();
        SnapshotClaim.deleteAbandoned(directory, "9", now.plus(Duration.ofDays(2)));
        assertThat(part).doesNotExist();
    }
}
