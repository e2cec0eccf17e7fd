package dev.rappel.modules.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The snapshots that stay, also where the clock that named them was set back. */
final class SnapshotRetentionTest {
    private static final String STEM = "etcd-9";

    @TempDir
    Path directory;

    private Path snapshot(String time, long revision, String version) throws IOException {
        Path file = directory.resolve(STEM + "-" + time + "-" + revision + ".db");
        Files.writeString(file, "");
        Files.writeString(
                directory.resolve(file.getFileName() + ".json"),
                "{\"revision\": %d, \"cluster_version\": \"%s\"}".formatted(revision, version));
        return file;
    }

    private List<Path> kept() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> f.toString().endsWith(".db")).toList();
        }
    }

    @Test
    void the_one_just_taken_stays_and_then_those_with_the_newest_data() throws Exception {
        Path old = snapshot("20270101T000000Z", 100, "3.6.0");
        Path newer = snapshot("20260601T000000Z", 200, "3.6.0");
        Path before = snapshot("20250101T000000Z", 50, "3.7.0");
        Path taken = snapshot("20260101T000000Z", 300, "3.6.0");
        SnapshotRetention.apply(taken, STEM, 2);
        assertThat(kept()).containsExactlyInAnyOrder(taken, newer, before);
        assertThat(old.resolveSibling(old.getFileName() + ".json")).doesNotExist();
        SnapshotRetention.apply(taken, STEM, 0);
        assertThat(kept()).hasSize(3);
    }

    @Test
    void it_stays_where_nothing_was_written_and_the_clock_was_set_back() throws Exception {
        snapshot("20270101T000000Z", 100, "3.6.0");
        Path taken = snapshot("20260101T000000Z", 100, "3.6.0");
        SnapshotRetention.apply(taken, STEM, 1);
        assertThat(kept()).containsExactly(taken);
    }

    @Test
    void the_restore_command_bumps_the_revision_if_supported() {
        String bump = "--bump-revision 1000000000 --mark-compacted";
        assertThat(RestoreCommand.of("a.db", "3.7.1"))
                .startsWith("etcdutl snapshot restore a.db ")
                .endsWith(bump);
        assertThat(RestoreCommand.of("a.db", "3.5.10")).endsWith(bump);
        assertThat(RestoreCommand.of("a.db", "3.5.9")).doesNotContain("--bump-revision");
        assertThat(RestoreCommand.of("a.db", "3.4.45")).startsWith("etcdctl ").endsWith(bump);
        assertThat(RestoreCommand.of("a.db", "3.4.23")).doesNotContain("--bump-revision");
    }
}
