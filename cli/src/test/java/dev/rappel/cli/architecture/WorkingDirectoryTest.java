package dev.rappel.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resumed run works in the directory that the first has recorded, which only {@code LocalPaths} knows. */
@Tag("full")
final class WorkingDirectoryTest {
    private static final Pattern OF_PROCESS = Pattern.compile(
            "(Path\\.of|Paths\\.get|new File)\\(\"\\.?\"\\)|\"user\\.dir\"|getenv\\(\"PWD\"\\)|LocalPaths\\.ofProcess");

    @Test
    void only_one_class_reads_the_directory_of_the_process() throws IOException {
        List<String> readers = new ArrayList<>();
        for (String module : List.of("engine", "ansible", "modules", "cli")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module))) {
                for (Path file : files.filter(found -> found.toString().matches(".*/src/main/java/.*\\.java"))
                        .toList()) {
                    if (OF_PROCESS.matcher(Files.readString(file)).find()) {
                        readers.add(String.valueOf(file.getFileName()));
                    }
                }
            }
        }

        // The second only decides whether a line needs to name the directory of its run.
        assertThat(readers).containsExactlyInAnyOrder("LocalPaths.java", "RecordedRunText.java");
    }
}
