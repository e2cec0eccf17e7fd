package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.command.PlaybookFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShippedFilesTest {
    private static final Path HOME = Path.of("..");

    private final ShippedFiles shipped = new ShippedFiles(Optional.of(HOME));

    @TempDir
    private Path directory;

    @Test
    void every_shipped_file_has_a_summary() throws Exception {
        assertThat(shipped.playbooks()).hasSizeGreaterThan(5);
        assertThat(shipped.examples()).hasSizeGreaterThan(2);
        for (ShippedFiles.Item item : shipped.playbooks()) {
            assertThat(item.summary()).as(item.name()).hasSizeBetween(20, 100);
        }
        for (ShippedFiles.Item item : shipped.examples()) {
            assertThat(item.summary()).as(item.name()).hasSizeBetween(20, 100);
        }
    }

    @Test
    void a_playbook_is_found_by_name_from_anywhere() {
        PlaybookFinder argument = new PlaybookFinder(shipped);
        Path health = HOME.resolve("playbooks/etcd-health.yml");
        assertThat(argument.convert("etcd-health")).isEqualTo(health);
        assertThat(argument.convert("etcd-health.yml")).isEqualTo(health);
        assertThat(argument.convert("./etcd-health.yml")).isEqualTo(Path.of("./etcd-health.yml"));
        assertThat(argument.convert("nothing-of-ours")).isEqualTo(Path.of("nothing-of-ours"));
    }

    /** The current folder of the tests is that of their Maven module. */
    @Test
    void a_file_in_the_current_directory_takes_precedence() throws Exception {
        Files.createDirectories(directory.resolve("playbooks"));
        Files.writeString(directory.resolve("playbooks/pom.xml.yml"), "[]");
        PlaybookFinder argument = new PlaybookFinder(new ShippedFiles(Optional.of(directory)));
        assertThat(argument.convert("pom.xml")).isEqualTo(Path.of("pom.xml"));
    }
}
