package dev.rappel.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

final class ShardReportTest {
    @TempDir
    private Path directory;

    @Test
    void a_failure_is_reported_in_one_line_and_the_next_class_still_runs() throws IOException {
        assertThat(report(Failing.class, Passing.class))
                .containsExactly(
                        "FAILED Failing 0 passed, 1 failed, 0 skipped",
                        " failed fails: first line second line",
                        "passed Passing 1 passed, 0 failed, 0 skipped");
    }

    @Test
    void a_class_with_a_skipped_variant_has_not_passed() throws IOException {
        assertThat(report(Variants.class))
                .containsExactly(
                        "partial Variants 1 passed, 0 failed, 1 skipped",
                        " skipped runs [2] \"3.4\": 3.4 is not available");
    }

    @Test
    void a_class_that_is_skipped_as_a_whole_is_listed_with_the_reason() throws IOException {
        assertThat(report(AbortedSetUp.class, SwitchedOff.class))
                .containsExactly(
                        "skipped AbortedSetUp 0 passed, 0 failed, 1 skipped",
                        " skipped the whole class: no release",
                        "skipped SwitchedOff 0 passed, 0 failed, 1 skipped",
                        " skipped the whole class: needs root");
    }

    @Test
    void a_failed_tear_down_fails_the_class() throws IOException {
        assertThat(report(FailingTearDown.class))
                .containsExactly(
                        "FAILED FailingTearDown 1 passed, 1 failed, 0 skipped",
                        " failed the whole class: the lab is still up");
    }

    @Test
    void the_set_up_has_its_own_time() throws IOException {
        assertThat(report(Passing.class)).hasSize(1);
        assertThat(directory.resolve("report")).content().containsPattern("0 skipped; set-up \\d+:\\d\\d");
    }

    /** Returns the report without the times and the padding. */
    private List<String> report(Class<?>... classes) throws IOException {
        Path file = directory.resolve("report");
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(classes)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .enableImplicitConfigurationParameters(false)
                                .build(),
                        new ShardReport(file));
        return Files.readAllLines(file).stream()
                .map(line -> line.replaceAll("ShardReportTest\\$|(; set-up )?\\d+:\\d\\d", "")
                        .replaceAll(" +", " "))
                .toList();
    }

    static class Passing {
        @Test
        void passes() {}
    }

    static final class Failing {
        @Test
        void fails() {
            fail("first line\n  second line");
        }
    }

    static final class Variants {
        @ParameterizedTest(name = "[{index}] {0}")
        @ValueSource(strings = {"3.5", "3.4"})
        void runs(String version) {
            assumeTrue(version.equals("3.5"), version + " is not available");
        }
    }

    static final class AbortedSetUp extends Passing {
        @BeforeAll
        static void up() {
            abort("no release");
        }
    }

    @Disabled("needs root")
    static final class SwitchedOff extends Passing {}

    static final class FailingTearDown extends Passing {
        @AfterAll
        static void down() {
            fail("the lab is still up");
        }
    }
}
