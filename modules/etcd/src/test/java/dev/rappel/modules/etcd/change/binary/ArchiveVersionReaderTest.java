package dev.rappel.modules.etcd.change.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Versions taken out of archives. */
final class ArchiveVersionReaderTest {
    @TempDir
    private Path directory;

    /** The version that a playbook gets, given what it wants and the archive's first entry. */
    private String taken(String wanted, String entry) throws IOException, Failure {
        Path file = directory.resolve("release.tar.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(Arrays.copyOf(entry.getBytes(StandardCharsets.US_ASCII), 1024));
        }
        return ArchiveVersionReader.wanted(
                        new FileContent.Local(file, "", 0),
                        VersionNumber.parse(wanted).orElseThrow())
                .written();
    }

    @Test
    void of_a_minor_the_patch_of_the_archive_is_taken() throws Exception {
        assertThat(taken("3.6", "etcd-v3.6.17-linux-amd64/")).isEqualTo("3.6.17");
        assertThat(taken("3.6.14", "etcd-v3.6.14-linux-amd64/")).isEqualTo("3.6.14");
        assertThat(taken("3.6.14", "bin/etcd")).isEqualTo("3.6.14");
    }

    @Test
    void another_one_than_is_wanted_is_refused() {
        assertThatThrownBy(() -> taken("3.6", "etcd-v3.5.33-linux-amd64/"))
                .hasMessageContaining("is etcd 3.5.33, but 3.6 was requested");
        assertThatThrownBy(() -> taken("3.6.14", "etcd-v3.6.17-linux-amd64/"))
                .hasMessageContaining("is etcd 3.6.17, but 3.6.14 was requested")
                .satisfies(e -> assertThat(((Failure) e).help()).contains("-e etcd_target=3.6.17"));
        assertThatThrownBy(() -> taken("3.6", "bin/etcd")).hasMessageContaining("patch version");
    }
}
