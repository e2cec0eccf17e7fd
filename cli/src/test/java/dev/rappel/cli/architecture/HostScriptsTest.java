package dev.rappel.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the scripts that run on hosts, whose core utilities may be those of uutils. */
final class HostScriptsTest {
    /** Given a file but no option, the {@code sync} of uutils flushes the whole machine, and etcd's writes wait. */
    private static final Pattern PLAIN_SYNC = Pattern.compile("(^|[\\s;&|{(])sync (-- )?[\"$/]");

    @Test
    void no_script_flushes_the_machine_to_sync_a_file() throws IOException {
        List<Path> scripts;
        try (Stream<Path> files = Files.walk(Path.of("../modules"))) {
            scripts = files.filter(file -> file.toString().matches(".*/src/main/.*\\.sh"))
                    .toList();
        }
        List<String> found = new ArrayList<>();
        for (Path script : scripts) {
            Files.readAllLines(script).stream()
                    .filter(PLAIN_SYNC.asPredicate())
                    .forEach(line -> found.add(script.getFileName() + ": " + line));
        }

        assertThat(scripts).isNotEmpty();
        assertThat(found).isEmpty();
    }

    @Test
    void a_plain_sync_of_a_file_is_found() {
        assertThat("chmod 600 \"$new\" && sync \"$new\"").containsPattern(PLAIN_SYNC);
        assertThat("sync -- \"$folder\"").containsPattern(PLAIN_SYNC);
        assertThat("sync -d -- \"$new\" || sync").doesNotContainPattern(PLAIN_SYNC);
    }
}
