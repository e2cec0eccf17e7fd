package dev.rappel.engine.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalFileDigestTest {
    private static final String NOTED = "0".repeat(64);

    @TempDir
    Path directory;

    private Path notes;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        notes = directory.resolve("notes");
        file = Files.write(directory.resolve("app"), new byte[300_000]);
    }

    @Test
    void a_file_that_has_not_changed_is_not_read_again() throws Exception {
        assertThat(later()).isEqualTo(Sha256.of(file));
        mark();
        assertThat(later()).isEqualTo(NOTED);
    }

    @Test
    void a_change_shows_even_where_size_and_time_are_as_before() throws Exception {
        FileTime time = Files.getLastModifiedTime(file);
        String before = later();
        mark();
        byte[] other = new byte[300_000];
        other[150_000] = 1;
        Files.write(file, other);
        Files.setLastModifiedTime(file, time);
        assertThat(later()).isEqualTo(Sha256.of(file)).isNotEqualTo(before);
    }

    @Test
    void a_recently_modified_file_is_not_cached() throws Exception {
        assertThat(LocalFileDigest.of(file, notes, Instant.now())).isEqualTo(Sha256.of(file));
        assertThat(notes).doesNotExist();
    }

    @Test
    void a_truncated_cache_entry_is_ignored() throws Exception {
        String sha256 = later();
        Path note = note();
        Files.writeString(note, Files.readString(note).substring(0, 80));
        assertThat(later()).isEqualTo(sha256);
    }

    @Test
    void an_unwritable_cache_is_ignored() throws Exception {
        Files.createFile(notes);
        assertThat(later()).isEqualTo(Sha256.of(file));
    }

    private String later() throws IOException {
        return LocalFileDigest.of(file, notes, Instant.now().plusSeconds(10));
    }

    /** Puts something into the note that only it can tell. */
    private void mark() throws IOException {
        Path note = note();
        String text = Files.readString(note);
        Files.writeString(note, text.substring(0, text.length() - NOTED.length()) + NOTED);
    }

    private Path note() throws IOException {
        try (Stream<Path> all = Files.walk(notes)) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files).hasSize(1);
            return files.getFirst();
        }
    }
}
