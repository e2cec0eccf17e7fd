package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Every shipped playbook, interrupted everywhere. The properties that narrow the sweep are listed
 * in docs/developing.md.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class InterruptionSweepIT {
    private static final long SEED = Long.getLong("sweep.seed", 1);

    @Test
    void a_downgrade_that_is_killed_halfway_is_resumed(TestSite site) throws Exception {
        SweepScenario downgrade = scenarios(TestRoll.DOWN.replace(".yml", "")).getFirst();
        SweepTrial.Result result =
                new SweepTrial(site, downgrade).play(List.of(SweepMove.RESUME), new SweepMoment.Share(60));
        assertThat(result.findings()).isEmpty();
        assertThat(result.interruptions()).isOne();
    }

    @TestFactory
    Stream<DynamicTest> a_sample_of_interruptions_breaks_no_promise() throws Exception {
        return sweep(
                "etcd-restore|member/grow|same-ca",
                new Sweep.Selection(Pattern.compile(""), SweepMove.AFTER_KILL, 1, OptionalInt.of(1), SEED));
    }

    @Tag("slow")
    @TestFactory
    Stream<DynamicTest> no_interruption_or_slip_breaks_a_promise() throws Exception {
        String named = System.getProperty("sweep.continuation", "");
        List<SweepMove> moves = named.isEmpty()
                ? Stream.concat(SweepMove.AFTER_KILL.stream(), SweepMove.SLIPS.stream())
                        .toList()
                : Arrays.stream(named.toUpperCase(Locale.ROOT).split(",", -1))
                        .map(SweepMove::valueOf)
                        .toList();
        return sweep(
                System.getProperty("sweep.playbook", ""),
                new Sweep.Selection(
                        Pattern.compile(System.getProperty("sweep.point", "")),
                        moves,
                        Integer.getInteger("sweep.kills", 1),
                        Stream.ofNullable(Integer.getInteger("sweep.sample"))
                                .mapToInt(Integer::intValue)
                                .findFirst(),
                        SEED));
    }

    private static Stream<DynamicTest> sweep(String playbooks, Sweep.Selection selection) throws Exception {
        List<SweepScenario> scenarios = scenarios(playbooks);
        Sweep sweep = new Sweep(selection);
        return scenarios.stream()
                .map(scenario -> DynamicTest.dynamicTest(scenario.name() + ", seed " + selection.seed(), () -> {
                    assumeTrue(isAvailable(scenario), "skipped: etcd 3.4.45 is not available; see docs/lab.md");
                    runOnNewHosts(sweep, scenario);
                }))
                .onClose(() -> System.out.print(sweep.table()));
    }

    /** A scenario may leave a service running, or replace the hosts' package sources. */
    private static void runOnNewHosts(Sweep sweep, SweepScenario scenario) throws Exception {
        TestSite site =
                TestSite.up("it-sweep-" + ProcessHandle.current().pid(), sweep.hosts(scenario), HostOptions.standard());
        try {
            assertThat(sweep.run(site, scenario)).as("findings").isEmpty();
        } finally {
            site.down();
        }
    }

    private static boolean isAvailable(SweepScenario scenario) throws Exception {
        return !scenario.has(SweepScenario.Trait.NEEDS_LAST_34)
                || ReleaseStore.ofThisUser()
                        .obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP)
                        .isPresent();
    }

    private static List<SweepScenario> scenarios(String regex) {
        Predicate<String> selected = Pattern.compile(regex).asPredicate();
        List<SweepScenario> scenarios = SweepScenarios.ALL.stream()
                .filter(scenario -> selected.test(scenario.name()))
                .toList();
        assertThat(scenarios).as("scenarios like " + regex).isNotEmpty();
        return scenarios;
    }
}
