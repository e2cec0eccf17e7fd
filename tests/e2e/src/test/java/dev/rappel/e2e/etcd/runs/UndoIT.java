package dev.rappel.e2e.etcd.runs;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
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
@Tag("slow")
final class UndoIT {
    @Test
    void an_undo_that_is_killed_and_resumed_under_load_loses_no_write(TestSite site) throws Exception {
        TestRoll roll = clusterWithNewSetting(site);

        try (LoadClient client =
                LoadClient.start(roll.load("undo/").threads(2, 0).perSecond(20))) {
            killAtRestartOfSecondHost(roll);
            assertResumes(roll);
            assertThat(client.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }

        assertSettingIsGone(roll);
    }

    @Test
    void an_undo_resumes_while_the_member_that_it_was_restarting_is_still_shutting_down(TestSite site)
            throws Exception {
        TestRoll roll = clusterWithNewSetting(site);
        String leader = roll.leader();
        String follower = roll.hosts().stream()
                .filter(host -> !host.equals(leader))
                .findFirst()
                .orElseThrow();
        exec(roll, follower, """
            mkdir -p /run/systemd/system/etcd.service.d
            cat > /run/systemd/system/etcd.service.d/slow-stop.conf <<'END'
            [Service]
            ExecStop=+/bin/sh -c 'pkill -STOP -x etcd; sleep 40; pkill -CONT -x etcd'
            END
            systemctl daemon-reload
            """);
        FaultedRun undo = startUndo(roll);
        try {
            exec(roll, follower, "timeout 120 sh -c 'until pgrep -r T -x etcd; do sleep 0.1; done'");
        } finally {
            undo.kill();
            exec(roll, follower, "rm /run/systemd/system/etcd.service.d/slow-stop.conf; systemctl daemon-reload");
        }
        assertThat(undo.end()).isNotZero();

        assertResumes(roll);

        assertSettingIsGone(roll);
    }

    private static void assertResumes(TestRoll roll) throws Exception {
        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
    }

    private static FaultedRun startUndo(TestRoll roll) throws Exception {
        Path directory = roll.directory();
        return FaultedRun.start(
                directory, directory.resolve("state"), directory.resolve("errors.txt"), List.of("undo", "--yes"));
    }

    private static TestRoll clusterWithNewSetting(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        run(roll, 0, roll.written("setting.yml", """
            - hosts: etcd
              become: true
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_MAX_WALS=7}
                - systemd: {name: etcd, state: restarted}
            """));
        return roll;
    }

    private static void assertSettingIsGone(TestRoll roll) throws Exception {
        roll.assertAllOn(TestSite.NEW.toString());
        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "cat /etc/etcd.env /proc/$(systemctl show --value -p MainPID etcd)/environ"))
                    .as(host)
                    .doesNotContain("ETCD_MAX_WALS");
        }
    }

    @Test
    void a_killed_run_is_no_longer_unfinished_after_its_printed_rollback(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        String archive = "etcd_archive=" + site.release(TestSite.NEW).archive();
        roll.killAt("act_ended.*Restart the member", Command.PLAYBOOKS.resolve(TestRoll.DOWN), "-e", archive);
        Command command = new Command(roll.directory());
        String rollback =
                command.run(List.of("status")).out().replaceFirst("(?s).*roll back: +rappel ([^\\n]*).*", "$1 -y");

        assertThat(command.run(List.of(rollback.split(" "))).status())
                .as(rollback)
                .isZero();

        assertThat(command.run(List.of("status")).out()).contains("interrupted").doesNotContain("unfinished runs");
    }

    private static void killAtRestartOfSecondHost(TestRoll roll) throws Exception {
        FaultedRun undo = startUndo(roll);
        String first = undo.await(event -> FaultMoment.is(event, "undo_ended"), 1)
                .orElseThrow(() -> new AssertionError("no host was reverted: " + undo.events()))
                .path("host")
                .asString("");
        assertThat(undo.await(
                        event -> FaultMoment.is(event, "undo_step")
                                && !event.path("host").asString("").equals(first)
                                && event.path("title").asString("").contains("systemd"),
                        1))
                .isPresent();
        undo.kill();
        assertThat(undo.end()).isNotZero();
    }

    @Test
    void the_undo_of_a_downgrade_prints_a_rollback_that_works(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.DOWN));
        Map<String, String> processes = roll.processes();
        Command rappel = new Command(roll.directory());

        LocalCommand.Result undo = rappel.run(List.of("undo", "--yes"));

        assertThat(roll.processes()).isEqualTo(processes);
        String printed = remedy(undo.out() + undo.err(), "rappel (run \\S*etcd-back-to-3.7.*)")
                .group(1);
        assertThat(rappel.run(List.of((printed.strip() + " --yes").split(" +"))).status())
                .isZero();
        roll.assertAllOn(TestSite.OLD.toString());
    }
}
