package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BinaryVersionCacheTest {
    @TempDir
    private Path directory;

    private BinaryVersionCache kept(Instant now) {
        return BinaryVersionCache.persistent(directory.resolve("sums"), now);
    }

    @Test
    void what_one_command_learnt_the_next_one_knows() throws Exception {
        kept(Instant.now()).put("m:1:2:3:4", "ab", "3.7.1");
        assertThat(kept(Instant.now()).text()).isEqualTo("m:1:2:3:4 ab 3.7.1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("sums"))))
                .isEqualTo("rw-------");
    }

    @Test
    void after_a_day_it_is_looked_at_again() {
        kept(Instant.now()).put("m:1:2:3:4", "ab", "3.7.1");
        assertThat(kept(Instant.now().plus(Duration.ofHours(23))).text()).isNotEmpty();
        assertThat(kept(Instant.now().plus(Duration.ofHours(25))).text()).isEmpty();
        assertThat(kept(Instant.now().minus(Duration.ofHours(1))).text()).isEmpty();
    }

    @Test
    void what_is_no_line_of_ours_is_passed_over() throws Exception {
        Files.writeString(
                directory.resolve("sums"),
                "\nnonsense\nx y z\n99999999999999999999 k s v\n"
                        + Instant.now().getEpochSecond()
                        + " k s v\n");
        assertThat(kept(Instant.now()).text()).isEqualTo("k s v");
    }

    @Test
    void the_newest_hundred_are_kept() throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            lines.add(Instant.now().getEpochSecond() + " k" + i + " s v");
        }
        Files.write(directory.resolve("sums"), lines);
        assertThat(kept(Instant.now()).text().lines()).hasSize(100).contains("k299 s v");
        assertThat(Files.readAllLines(directory.resolve("sums"))).hasSize(100);
    }

    @Test
    void hosts_are_told_of_what_was_seen_last() {
        BinaryVersionCache digests = BinaryVersionCache.none();
        for (int i = 0; i < 150; i++) {
            digests.put("k" + i, "s", "v");
        }
        digests.put("k3", "s", "v");
        assertThat(digests.text().lines())
                .hasSize(100)
                .contains("k3 s v", "k149 s v")
                .doesNotContain("k4 s v", "k50 s v");
    }
}
