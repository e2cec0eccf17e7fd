package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalFileHelpersTest {

    @TempDir
    Path directory;

    @Test
    void a_secret_replaces_a_public_file_without_inheriting_its_mode() throws Exception {
        Path file = directory.resolve("new/file");
        AtomicFile.writePublic(file, "old");
        AtomicFile.writeSecret(file, "secret");

        assertThat(file).hasContent("secret");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void a_failed_write_leaves_no_temporary_file() throws Exception {
        Path occupied = Files.createDirectory(directory.resolve("occupied"));

        assertThatThrownBy(() -> AtomicFile.writePublic(occupied, "text")).isInstanceOf(Failure.class);
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void deleting_a_directory_spares_the_targets_of_its_links() throws Exception {
        Path kept = Files.createFile(
                Files.createDirectory(directory.resolve("other")).resolve("kept"));
        Path tree = Files.createDirectories(directory.resolve("tree/inner"));
        Files.createSymbolicLink(tree.resolve("link"), directory.resolve("other"));

        DirectoryDeleter.delete(directory.resolve("tree"));

        assertThat(directory.resolve("tree")).doesNotExist();
        assertThat(kept).exists();
    }
}
