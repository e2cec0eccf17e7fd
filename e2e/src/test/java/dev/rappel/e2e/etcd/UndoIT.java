package dev.rappel.e2e.etcd;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.LocalCommand;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code rappel undo} of finished runs on a real cluster. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class UndoIT {
    @Test
    void an_undo_that_is_killed_and_resumed_under_load_loses_no_write(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        run(roll, 0, roll.written("setting.yml", """
            - hosts: etcd
              become: true
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_MAX_WALS=7}
                - systemd: {name: etcd, state: restarted}
            """));

        try (LoadClient client =
                LoadClient.start(roll.load("undo/").threads(2, 0).perSecond(20))) {
            killAtRestartOfSecondHost(roll);
            assertThat(roll.resume().status()).isZero();
            assertThat(client.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }

        roll.assertAllOn(TestSite.NEW.toString());
        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "cat /etc/etcd.env /proc/$(systemctl show --value -p MainPID etcd)/environ"))
                    .as(host)
                    .doesNotContain("ETCD_MAX_WALS");
        }
    }

    private static void killAtRestartOfSecondHost(TestRoll roll) throws Exception {
        Path directory = roll.directory();
        FaultedRun undo = FaultedRun.start(
                directory, directory.resolve("state"), directory.resolve("errors.txt"), List.of("undo", "--yes"));
        String first = undo.await(event -> FaultMoment.is(event, "undo_ended"), 1)
                .orElseThrow(() -> new AssertionError("no host was reverted: " + undo.events()))
                .path("host")
                .asText();
        assertThat(undo.await(
                        event -> FaultMoment.is(event, "undo_step")
                                && !event.path("host").asText().equals(first)
                                && event.path("title").asText().contains("systemd"),
                        1))
                .isPresent();
        undo.kill();
        assertThat(undo.end()).isNotZero();
    }

    @Tag("slow")
    @Test
    void the_undo_of_a_downgrade_prints_a_rollback_that_works(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.DOWN));
        Map<String, String> processes = roll.processes();
        Command rappel = new Command(roll.directory());

        LocalCommand.Result undo = rappel.run(List.of("undo", "--yes"));

        assertThat(roll.processes()).isEqualTo(processes);
        String printed = remedy(undo.out() + undo.err(), "rappel (run \\S*etcd-downgrade-cancel.*)")
                .group(1);
        assertThat(rappel.run(List.of((printed.strip() + " --yes").split(" +"))).status())
                .isZero();
        roll.assertAllOn(TestSite.OLD.toString());
    }
}
