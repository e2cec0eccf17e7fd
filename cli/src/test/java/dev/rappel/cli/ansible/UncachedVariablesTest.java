package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans and runs generated projects twice: with kept values, and with every variable evaluated anew for each task. */
@Tag("full")
final class UncachedVariablesTest {
    private static final String UNCACHED = "rappel.variables.uncached";

    /** Times, and the IDs of runs. */
    private static final Pattern VARYING = Pattern.compile("observed .*|\\d{8}-\\d{6}-\\w+|[\\d.]+s\\b");

    static LongStream seeds() {
        long first = Long.getLong("seed", 1);
        return LongStream.range(first, first + Integer.getInteger("projects", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keeping_values_changes_no_plan_and_no_run(long seed, @TempDir Path directory) throws Exception {
        Project project = Project.in(directory);
        new RandomProject(project, seed).write();
        String version = seed % 2 == 0 ? "2.18" : "2.19";

        List<String> kept = planAndRun(project, version);
        System.setProperty(UNCACHED, "true");
        try {
            assertThat(kept).containsExactlyElementsOf(planAndRun(project, version));
        } finally {
            System.clearProperty(UNCACHED);
        }
    }

    /** Returns the lines of both outputs, sorted because the hosts work in parallel, and the files of the saved plan. */
    private static List<String> planAndRun(Project project, String version) throws Exception {
        Path plan = project.directory().resolve("plan.json");
        Files.deleteIfExists(plan);
        project.write("data", "old");
        List<String> options = List.of("--ansible-version", version, "-e", "given=from-the-command-line", "-v");

        String planned = project.rappel("plan", with(options, "--out", plan.toString()))
                .expect(0)
                .text();
        String ran = project.rappel("run", with(options, "-y")).expect(0).text();

        String saved = Files.readString(plan);
        return Stream.concat(
                        VARYING.matcher(planned + ran).replaceAll("").lines().sorted(),
                        Stream.of("data\"", "hidden\"").filter(saved::contains))
                .toList();
    }

    private static String[] with(List<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).toArray(String[]::new);
    }
}
