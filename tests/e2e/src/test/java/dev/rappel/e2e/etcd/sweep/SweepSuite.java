package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabName;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Interrupts shipped playbooks at random moments. Each subclass has a part of the scenarios, so that the parts can run in
 * different shards. The properties that narrow the sweep are listed in docs/developing.md.
 */
abstract class SweepSuite {
    private final String name;
    private final List<SweepScenario> scenarios;

    SweepSuite(String name, List<SweepScenario> scenarios) {
        this.name = name;
        this.scenarios = scenarios;
    }

    @TestFactory
    Stream<DynamicTest> no_interruption_or_slip_breaks_a_promise() {
        assertThat(SweepScenarios.ALL).as("scenarios that match sweep.playbook").anyMatch(SweepScenario::isSelected);
        Sweep.Selection selection = selection();
        Sweep sweep = new Sweep(selection);
        return scenarios.stream()
                .filter(SweepScenario::isSelected)
                .map(scenario -> DynamicTest.dynamicTest(scenario.name() + ", seed " + selection.seed(), () -> {
                    assumeTrue(scenario.isAvailable(), "etcd 3.4.45 is not available; see docs/reference/lab.md");
                    runOnNewHosts(sweep, scenario);
                }))
                .onClose(() -> System.out.print(sweep.table()));
    }

    private static Sweep.Selection selection() {
        String named = System.getProperty("sweep.continuation", "");
        List<SweepMove> moves = named.isEmpty()
                ? Stream.concat(SweepMove.AFTER_KILL.stream(), SweepMove.SLIPS.stream())
                        .toList()
                : Arrays.stream(named.toUpperCase(Locale.ROOT).split(",", -1))
                        .map(SweepMove::valueOf)
                        .toList();
        return new Sweep.Selection(moves, Integer.getInteger("sweep.sample", 2), Seed.value());
    }

    /** A scenario may leave a service running, or replace the hosts' package sources. */
    private void runOnNewHosts(Sweep sweep, SweepScenario scenario) throws Exception {
        TestSite site = TestSite.up(LabName.of("sweep-" + name), sweep.hosts(scenario), HostOptions.standard());
        try {
            assertThat(sweep.run(site, scenario)).as("findings").isEmpty();
        } finally {
            site.down();
        }
    }
}
