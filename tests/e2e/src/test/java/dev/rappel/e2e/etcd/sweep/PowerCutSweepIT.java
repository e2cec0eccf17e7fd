package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.host.DiskFileSystem;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Cuts a host's power after each act. The properties that narrow the sweep are listed in docs/developing.md. */
@LabTest
@Tag("versions")
@Tag("slow")
final class PowerCutSweepIT {
    private static final int CUTS_PER_CLUSTER = Integer.getInteger("sweep.kills", 8);

    @TestFactory
    List<DynamicTest> no_power_cut_breaks_a_promise() {
        List<DynamicTest> tests = Stream.of(DiskFileSystem.values())
                .filter(disks -> isSelected("sweep.disks", disks.type()))
                .flatMap(disks -> SweepScenarios.POWER_CUTS.stream()
                        .filter(scenario -> isSelected("sweep.playbook", scenario.name()))
                        .map(scenario -> DynamicTest.dynamicTest(
                                "%s on %s, seed %d".formatted(scenario.name(), disks.type(), Seed.value()),
                                () -> runOnNewHosts(scenario, disks))))
                .toList();
        assertThat(tests).as("selected scenarios").isNotEmpty();
        return tests;
    }

    private static void runOnNewHosts(SweepScenario scenario, DiskFileSystem disks) throws Exception {
        TestSite site = TestSite.up(
                LabName.of("sweep-" + disks.type()), 3, HostOptions.standard().withDisks(disks));
        try {
            // Another seed gives XFS other points.
            assertThat(sweep(site, scenario, Seed.value() + (disks == DiskFileSystem.XFS ? 1 : 0)))
                    .as("findings")
                    .isEmpty();
        } finally {
            site.down();
        }
    }

    private static List<String> sweep(TestSite site, SweepScenario scenario, long seed) throws Exception {
        PowerCutTrial reference = new PowerCutTrial(site, scenario);
        List<SweepPoint> points = select(reference.reference(), seed);
        List<String> findings = new ArrayList<>(report(reference));
        Set<SweepPoint> fatal = IntStream.range(0, points.size())
                .filter(i -> (seed + i) % 2 == 0)
                .mapToObj(points::get)
                .collect(Collectors.toSet());
        Set<SweepPoint> unused = new LinkedHashSet<>(points);
        boolean progress = true;
        for (long iteration = seed; progress && !unused.isEmpty(); iteration++) {
            boolean rollsBack = scenario.allows(SweepMove.ROLLBACK) && iteration % 2 != 0;
            int before = unused.size();
            PowerCutTrial trial = new PowerCutTrial(site, scenario);
            trial.play(unused, fatal, CUTS_PER_CLUSTER, rollsBack ? SweepMove.ROLLBACK : SweepMove.RESUME);
            findings.addAll(report(trial));
            progress = unused.size() < before;
        }
        // Not a finding: some acts race with etcd, which may finish a downgrade by itself.
        System.out.printf("sweep: %s: %d points, not reached: %s%n", scenario.name(), points.size(), unused);
        assertThat(unused).as("points that were not reached").hasSizeLessThan(points.size());
        return findings;
    }

    private static List<String> report(PowerCutTrial trial) {
        trial.findings().forEach(finding -> System.out.println("sweep:   FINDING: " + finding));
        return trial.findings();
    }

    private static List<SweepPoint> select(List<SweepPoint> all, long seed) {
        List<SweepPoint> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new SplittableRandom(seed));
        Set<SweepPoint> sample = shuffled.stream()
                .filter(point -> isSelected("sweep.point", point.toString()))
                .limit(Integer.getInteger("sweep.sample", all.size()))
                .collect(Collectors.toSet());
        return all.stream().filter(sample::contains).toList();
    }

    private static boolean isSelected(String property, String name) {
        return Pattern.compile(System.getProperty(property, "")).matcher(name).find();
    }
}
