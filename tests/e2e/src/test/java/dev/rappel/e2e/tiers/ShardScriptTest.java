package dev.rappel.e2e.tiers;

import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/slow} in a checkout whose Maven only records its arguments and appends given lines to the report. */
@Tag("full")
final class ShardScriptTest {
    private static final String UNIT_PASSED = "passed  UnitTest 0:01  2 passed, 0 failed, 0 skipped\n";
    private static final String FIRST_PASSED = "passed  FirstIT 0:01  1 passed, 0 failed, 0 skipped\n";
    private static final String FIRST_FAILED = """
        FAILED  FirstIT 0:01  0 passed, 1 failed, 0 skipped
            failed restarts: timed out
        """;
    private static final String SECOND_SKIPPED = """
        skipped SecondIT 0:00  0 passed, 0 failed, 1 skipped
            skipped the whole class: no release
        """;

    @TempDir
    private Path checkout;

    @BeforeEach
    void createCheckout() throws IOException {
        Path ci = Files.createDirectory(checkout.resolve(".ci"));
        Files.copy(Path.of("../../.ci/slow"), ci.resolve("slow"), StandardCopyOption.COPY_ATTRIBUTES);
        // This checkout starts no lab.
        Files.createSymbolicLink(ci.resolve("confine-labs"), Path.of("/bin/true"));
        Files.writeString(
                ci.resolve("shards"), "# comment\n\none FirstIT\none SecondIT\none UnitTest\n\ntwo OtherIT\n");
        Path maven = Files.writeString(checkout.resolve("mvnw"), """
            #!/bin/sh
            printf '%s\\n' "$@" >arguments
            printf %s "$LINES_OF_REPORT" >>target/slow/one/report
            exit "$STATUS"
            """);
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void the_printed_command_continues_with_the_classes_that_have_not_passed() throws Exception {
        LocalCommand.Result first = run(".ci/slow one 42", UNIT_PASSED + FIRST_FAILED, 0);

        assertThat(first.status()).isOne();
        assertThat(first.out())
                .contains(UNIT_PASSED + FIRST_FAILED, "not run SecondIT\n", "to continue: .ci/slow one --continue\n")
                .endsWith("\n2 passed, 1 failed, 0 skipped\n");
        assertThat(mavenArguments()).contains("-Dtest=UnitTest,None", "-Dit.test=FirstIT,SecondIT,None");

        LocalCommand.Result second = run(".ci/slow one --continue", FIRST_PASSED + SECOND_SKIPPED, 0);

        assertThat(second.status()).isZero();
        assertThat(second.out())
                .contains(SECOND_SKIPPED, "to continue: ")
                .endsWith("\n3 passed, 0 failed, 1 skipped\n");
        assertThat(mavenArguments()).contains("-Dtest=None", "-Dit.test=FirstIT,SecondIT,None", "-Dseed=42");

        assertThat(run(".ci/slow one --continue -Dvariants=all", "", 0).out()).contains("not run SecondIT\n");
        assertThat(mavenArguments()).contains("-Dit.test=SecondIT,None", "-Dvariants=all");
    }

    @Test
    void a_failed_build_fails_the_shard_although_its_classes_passed() throws Exception {
        assertThat(run(".ci/slow one", UNIT_PASSED + FIRST_PASSED + SECOND_SKIPPED, 1)
                        .status())
                .isOne();
    }

    @Test
    void a_new_run_forgets_what_has_passed() throws Exception {
        run(".ci/slow one", UNIT_PASSED, 0);

        assertThat(run(".ci/slow one", "", 0).out()).contains("not run UnitTest\n");
    }

    @Test
    void bad_arguments_run_nothing() throws Exception {
        for (String arguments : List.of("", "three", "one 0", "one --continue", "one --resume")) {
            assertThat(run(".ci/slow " + arguments, "", 0).status())
                    .as(arguments)
                    .isEqualTo(USAGE);
        }
        assertThat(checkout.resolve("arguments")).doesNotExist();
        assertThat(run(".ci/slow --list", "", 0).out()).isEqualTo("one\ntwo\n");
    }

    private LocalCommand.Result run(String command, String linesOfReport, int mavenStatus) throws Exception {
        return LocalCommand.of("sh", "-c", command)
                .in(checkout)
                .with("LINES_OF_REPORT", linesOfReport)
                .with("STATUS", Integer.toString(mavenStatus))
                .run();
    }

    private List<String> mavenArguments() throws IOException {
        return Files.readAllLines(checkout.resolve("arguments"));
    }
}
