package dev.rappel.e2e.etcd.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host that drops all packets, or a member that is frozen, is waited for once. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class SilentHostIT {
    private static final Pattern FULL_WAIT = Pattern.compile("Silences: (.*): silent for the full deadline");
    private static final String RESTART =
            "[{hosts: etcd, become: true, serial: 1, tasks: [systemd: {name: etcd, state: restarted}]}]";

    private static TestSite site;
    private static TestRoll roll;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("silent"), 5, HostOptions.standard());
        roll = site.cluster(ClusterSpec.of(5, TestSite.NEW));
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    /** Returns the peer of each wait that has held up the latest run. */
    private static List<String> fullWaits() throws Exception {
        return new Command(roll.directory())
                .notes().debugLog().stream()
                        .flatMap(line -> FULL_WAIT.matcher(line).results())
                        .map(match -> match.group(1))
                        .toList();
    }

    @Test
    void a_roll_does_not_wait_again_for_a_host_that_was_silent_in_its_plan() throws Exception {
        String _ = roll.leader();
        roll.lead("etcd1");
        HostFaults.inject(site.host("etcd5"), new HostFault.CutOff());
        try {
            Operator.run(roll, 0, roll.written("restart.yml", RESTART), "-l", "etcd:!etcd5");
        } finally {
            HostFaults.undo(site.host("etcd5"), new HostFault.CutOff());
        }

        assertThat(hasLogged("etcd5: silent for a probe"))
                .as("the host is still asked")
                .isTrue();
        assertThat(fullWaits()).as("waits after those of the plan").isEmpty();
        assertThat(Outage.assertOneAtATime(roll)).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void a_frozen_member_has_no_vote_until_it_answers_again() throws Exception {
        String _ = roll.leader();
        roll.lead("etcd1");
        String before = roll.processes().get("etcd2");
        // The members freeze once the plan is made, so the guard has to wait for one of them.
        FutureTask<LocalCommand.Result> run = roll.begin(roll.written("thaw.yml", """
                - hosts: etcd2
                  become: true
                  vars: {etcd_quorum_timeout: 5m}
                  tasks:
                    - shell: touch /run/waiting; until [ -e /run/go ]; do sleep 0.1; done
                    - systemd: {name: etcd, state: restarted}
                """));
        try {
            roll.until(
                    run, () -> roll.host("etcd2").exec("test -e /run/waiting").ok());
            Operator.exec(roll, "etcd4", "pkill -STOP -x etcd");
            Operator.exec(roll, "etcd5", "pkill -STOP -x etcd");
            Operator.exec(roll, "etcd2", "touch /run/go");
            roll.until(run, () -> hasLogged("silent for a probe"));
            assertThat(roll.processes()).containsEntry("etcd2", before);

            Operator.exec(roll, "etcd4", "pkill -CONT -x etcd");

            assertThat(run.get().status()).as(run.get().out()).isZero();
            assertThat(roll.processes().get("etcd2")).isNotEqualTo(before);
        } finally {
            Operator.exec(roll, "etcd4", "pkill -CONT -x etcd");
            Operator.exec(roll, "etcd5", "pkill -CONT -x etcd");
        }
    }

    private static boolean hasLogged(String text) throws Exception {
        return new Command(roll.directory()).notes().debugLog().stream().anyMatch(line -> line.contains(text));
    }
}
