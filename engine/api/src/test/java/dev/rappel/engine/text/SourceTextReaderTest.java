package dev.rappel.engine.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SourceTextReaderTest {
    private static final File NOTHING = new File("/dev/null");

    private final DiagnosticCollector problems = new DiagnosticCollector();

    /** The command goes on, so that nobody but the reader empties its pipe. */
    @Test
    @Tag("shell")
    void a_process_substitution_is_read() throws Exception {
        Set<Path> before = pipes();
        Process command = new ProcessBuilder("sh", "-c", "echo 'a: 1'; exec sleep 60 > /dev/null")
                .redirectInput(NOTHING)
                .redirectError(NOTHING)
                .start();
        try {
            Set<Path> made = pipes();
            made.removeAll(before);
            assertThat(new SourceTextReader().read(made.iterator().next(), problems))
                    .hasValueSatisfying(s -> assertThat(s.text()).isEqualTo("a: 1\n"));
        } finally {
            command.destroyForcibly();
        }
    }

    private static Set<Path> pipes() throws IOException {
        List<Path> open;
        try (Stream<Path> all = Files.list(Path.of("/dev/fd"))) {
            open = all.toList();
        }
        Set<Path> pipes = new HashSet<>();
        for (Path one : open) {
            try {
                if (Files.readSymbolicLink(one).toString().startsWith("pipe:")) {
                    pipes.add(one);
                }
            } catch (NoSuchFileException gone) {
                // The one that the list itself was read from.
            }
        }
        return pipes;
    }

    @Test
    void an_expired_process_substitution_is_explained() {
        assertThat(new SourceTextReader().read(Path.of("/dev/fd/987"), problems))
                .isEmpty();
        assertThat(problems.sorted().getFirst().helps().toString()).contains("to a file first");
    }
}
