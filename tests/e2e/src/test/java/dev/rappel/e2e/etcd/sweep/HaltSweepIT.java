package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Kills a playbook after each of its changing acts, before the act's end is journalled, and resumes it each time. */
@LabTest
@Tag("versions")
final class HaltSweepIT {
    private static final String IN_CI = "etcd-downgrade-3.7-to-3.6";

    /** Each halt costs a resumed run. */
    private static final int HALTS_IN_CI = 4;

    /** More than any scenario has points. */
    private static final int MAX_KILLS = 200;

    /** CI runs another class beside this one. */
    @TestFactory
    Stream<DynamicTest> a_sample_of_the_downgrade() {
        return sweep(1, HALTS_IN_CI, scenario -> scenario.name().equals(IN_CI));
    }

    /** A scenario waits for its hosts half of the time, so two cores carry two of them. */
    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> every_point_of_every_etcd_playbook() {
        return sweep(2, MAX_KILLS, scenario -> !scenario.has(SweepScenario.Trait.PATRONI));
    }

    private static Stream<DynamicTest> sweep(int labsAtOnce, int halts, Predicate<SweepScenario> filter) {
        ExecutorService labs = Executors.newFixedThreadPool(labsAtOnce);
        List<DynamicTest> tests = new ArrayList<>();
        for (SweepScenario scenario : SweepScenarios.ALL) {
            if (filter.test(scenario) && scenario.isSelected()) {
                Future<?> trial = labs.submit(() -> {
                    halt(scenario, halts);
                    return null;
                });
                tests.add(DynamicTest.dynamicTest(scenario.name(), () -> await(trial)));
            }
        }
        return tests.stream().onClose(() -> {
            labs.shutdownNow();
            labs.close();
        });
    }

    private static void await(Future<?> trial) throws Throwable {
        try {
            trial.get();
        } catch (ExecutionException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    private static void halt(SweepScenario scenario, int halts) throws Exception {
        assumeTrue(scenario.isAvailable(), "etcd 3.4.45 is not available; see docs/reference/lab.md");
        String lab = LabName.of("halts-" + SweepScenarios.ALL.indexOf(scenario));
        TestSite site = TestSite.up(lab, scenario.hosts(), HostOptions.standard());
        try {
            SweepTrial trial = new SweepTrial(site, scenario);
            HaltPoints points =
                    new HaltPoints(Files.createDirectory(trial.directory().resolve("halts")), halts, scenario::isRace);

            SweepTrial.Result result = trial.play(Collections.nCopies(MAX_KILLS, SweepMove.RESUME), points);

            result.notes().forEach(note -> System.out.println(scenario.name() + ": " + note));
            assertThat(result.findings())
                    .as("findings after %s", result.notes())
                    .isEmpty();
            assertThat(points.unreached()).as("unreached points").isEmpty();

        } finally {
            site.down();
        }
    }
}
