package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the pages that lead a reader through a job. A {@code yaml} block is saved under the name in its first line. An {@code sh} block is run,
 * and must succeed unless a comment gives its exit code. A plain block is an excerpt of the preceding block's output.
 */
@LabTest
@Tag("commands")
final class TutorialIT {
    private static final String LAB = LabName.of("tutorial");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");
    private static final Pattern EXIT_CODE = Pattern.compile("# exits with ([0-9]+)");

    @TempDir
    private Path directory;

    @BeforeEach
    @AfterEach
    void removeLab() throws Exception {
        Launcher.run("lab", "down", "--name", LAB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tutorial.md", "etcd-create.md"})
    void every_step_does_what_the_page_says(String page) throws Exception {
        List<MatchResult> blocks = BLOCK.matcher(Files.readString(Path.of("../docs/guides", page)))
                .results()
                .toList();
        assertThat(blocks).extracting(block -> block.group(1)).contains("sh").isSubsetOf("yaml", "sh", "");

        String output = "";
        for (MatchResult block : blocks) {
            String text = block.group(2);
            switch (block.group(1)) {
                case "yaml" -> Files.writeString(directory.resolve(text.substring(2, text.indexOf('\n'))), text);
                case "sh" -> output = run(text);
                default -> assertShows(output, text);
            }
        }
    }

    /** Runs the commands against the test's own lab, so that a reader's is left alone, and returns their output. */
    private String run(String commands) throws Exception {
        String script = commands.replaceAll("(--name |/rappel/lab/)\\w+", "$1" + LAB)
                .replace(
                        "~/.cache/rappel",
                        CacheDirectory.ofThisUser().labs().resolveSibling("").toString());
        Path bin = Path.of(Launcher.commandLine().getFirst()).getParent();
        LocalCommand.Result result = LocalCommand.of("sh", "-ec", "exec 2>&1\n" + script)
                .in(directory)
                .with("PATH", bin + ":" + System.getenv("PATH"))
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .within(Duration.ofMinutes(10))
                .run();
        System.out.println(script + result.out());

        Matcher exitCode = EXIT_CODE.matcher(commands);
        assertThat(result.status())
                .as(script + result.out())
                .isEqualTo(exitCode.find() ? Integer.parseInt(exitCode.group(1)) : 0);
        return result.out();
    }

    /** Versions must match. {@code […]} stands for any text; times, counts and the hosts' numbers may differ. */
    private static void assertShows(String output, String excerpt) {
        for (String line : excerpt.lines().filter(line -> !line.isBlank()).toList()) {
            String pattern = Pattern.quote(line)
                    .replaceAll("[0-9.]+s\\b|(?<![0-9.])[0-9]+(?![0-9.])", "\\\\E[0-9.ms]+\\\\Q")
                    .replace("[…]", "\\E.*\\Q");
            assertThat(output).containsPattern("(?m)^" + pattern + "$");
        }
    }
}
