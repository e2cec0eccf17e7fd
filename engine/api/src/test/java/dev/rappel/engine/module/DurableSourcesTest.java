package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The product renames and flushes files only through {@code durable.sh} and {@code DurableFiles}. */
class DurableSourcesTest {
    private static final Pattern COMMENT = Pattern.compile("\\s*(#|//|/?\\*)");
    private static final Pattern RENAME = Pattern.compile("\\bmv +\\S|Files\\.move\\(|\\.renameTo\\(");

    /** A {@code sync} without a file, or with the option for a file system. */
    private static final Pattern FILE_SYSTEM_FLUSH = Pattern.compile(
            "\\bsync +(-f|--file-system)|(^|[;&|{] |then |else |do |step\\(\")\\s*sync *($|[;&|]|2?>|\"[;,)])");

    @Test
    void nothing_else_renames_a_file_or_flushes_a_file_system() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : ProductSources.all()) {
            Files.readAllLines(source).stream()
                    .filter(DurableSourcesTest::isForbidden)
                    .forEach(_ -> found.add(source.getFileName().toString()));
        }
        assertThat(found)
                .as("one entry per line; use replace_files, flush or DurableFiles instead")
                .containsExactlyInAnyOrder(
                        "durable.sh",
                        "DurableFiles.java",
                        "DigestKeyFile.java", // must not replace another run's key; flushes
                        "LeftoverConfig.java", // needs numbered backups; flushes
                        "pod-stop.sh", // a boot unit, which runs again if its rename is lost
                        "UnitQuery.java", // a record in /run
                        "JoinPlanner.java", // advice to the operator
                        "MemberToRestore.java"); // likewise
    }

    @ParameterizedTest
    @ValueSource(strings = {"a && mv -f b c", "mv $a $b", "  sync", "a || sync", "sync -f \"$1\"", "step(\"sync\")"})
    void the_search_finds(String line) {
        assertThat(isForbidden(line)).isTrue();
    }

    private static boolean isForbidden(String line) {
        return !COMMENT.matcher(line).lookingAt()
                && (RENAME.matcher(line).find()
                        || (line.contains("sync")
                                && FILE_SYSTEM_FLUSH.matcher(line).find()));
    }
}
