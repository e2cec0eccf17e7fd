package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.OddCluster;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills each playbook during its first restart, and stops that member. Following the advice of {@code etcd-health} must
 * then complete the playbook. The seed chooses a sample; {@code -Dadvice.playbooks=REGEX} selects scenarios by name.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class KilledRestartAdviceIT {
    private static final int SAMPLE = 4;
    private static final Set<String> WITHOUT_RESTART = Set.of(
            "etcd-auth",
            "etcd-backup",
            "etcd-clean-up",
            "etcd-create",
            "etcd-defrag",
            "etcd-health",
            "etcd-issue-certificates",
            "etcd-reboot-hosts",
            "etcd-renew-certificates/same-ca");

    static Stream<Named<SweepScenario>> scenarios() {
        List<SweepScenario> all = new ArrayList<>(SweepScenarios.ALL);
        all.removeIf(scenario -> WITHOUT_RESTART.contains(scenario.name())
                || Stream.of(SweepScenario.Trait.FOURTH_HOST, SweepScenario.Trait.PATRONI)
                        .anyMatch(scenario::has));
        Collections.shuffle(all, new Random(Seed.value()));
        String wanted = System.getProperty("advice.playbooks");
        return (wanted == null
                        ? all.stream()
                                .filter(scenario -> !scenario.has(SweepScenario.Trait.NEEDS_LAST_34))
                                .limit(SAMPLE)
                        : all.stream().filter(scenario -> scenario.name().matches(wanted)))
                .map(scenario -> Named.of(scenario.name(), scenario));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void the_advice_completes_the_playbook(SweepScenario scenario, TestSite site) throws Exception {
        SweepScenario.Stage stage = scenario.preparation().prepare(site);
        TestRoll roll = stage.roll();
        boolean outage = scenario.has(SweepScenario.Trait.OUTAGE);
        OddCluster cluster = new OddCluster(roll);
        if (!outage) {
            cluster.put("kept");
        }
        List<String> command = new ArrayList<>(stage.command("run", scenario.playbook(), roll.inventory()));
        command.add("--yes");
        FaultedRun run = FaultedRun.start(
                roll.directory(),
                roll.directory().resolve("state"),
                roll.directory().resolve("errors"),
                command);
        String host = run.await(event -> FaultMoment.is(event, "act_started") && FaultMoment.disrupts(event), 1)
                .orElseThrow()
                .path("host")
                .asString("");
        TimeUnit.MILLISECONDS.sleep(300);
        run.kill();
        var _ = run.end();
        // The host finishes the script that was under way.
        Operator.exec(roll, host, "sleep 4; systemctl stop etcd");

        int steps = new AdviceFollower(roll, new Command(roll.directory()), new AdviceFollower.Person() {}, !outage)
                .repair(List.of());

        assertThat(steps).as("the first advice works").isOne();
        stage.done().verify();
        if (!outage) {
            assertThat(cluster.on(host, "examine")).contains("voters: 3 of 3", "key/kept");
        }
    }
}
