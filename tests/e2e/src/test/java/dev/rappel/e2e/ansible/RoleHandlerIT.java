package dev.rappel.e2e.ansible;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A role whose handler restarts etcd on all hosts at once. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class RoleHandlerIT {
    private final TestRoll roll;

    RoleHandlerIT(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.lead("etcd1");
    }

    private Path playbook(String handler) throws Exception {
        Files.createDirectories(roll.directory().resolve("roles/limits/tasks"));
        Files.createDirectories(roll.directory().resolve("roles/limits/handlers"));
        roll.written("roles/limits/tasks/main.yml", """
            - file: path=/etc/systemd/system/etcd.service.d state=directory
            - name: Raise the limit
              copy:
                dest: /etc/systemd/system/etcd.service.d/zz-test.conf
                content: "[Service]\\nLimitNOFILE={{ 7 * 1111 }}\\n"
              notify: Restart etcd
            - name: Wait
              wait_for: timeout=1
            """);
        roll.written(
                "roles/limits/handlers/main.yml", "- name: Restart etcd\n  ignore_errors: true\n  " + handler + "\n");
        return roll.written("site.yml", "- {hosts: etcd, become: true, roles: [limits]}\n");
    }

    @Test
    void killed_before_the_handler_resume_restarts_one_member_at_a_time_under_load() throws Exception {
        Path playbook = playbook("systemd: name=etcd state=restarted daemon_reload=yes");
        Map<String, String> processes = roll.processes();

        roll.killAt("(?m)^(?=.*task_started)(?=.*Wait)", playbook, "--ansible");
        assertThat(roll.processes()).isEqualTo(processes);
        LoadReport load;
        try (LoadClient clients = LoadClient.start(roll.load("handler/").perSecond(TestRoll.RATE))) {
            LocalCommand.Result resumed = roll.resume();
            assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
            load = clients.stop();
        }

        assertThat(load.verdict()).as(load.text()).isEqualTo(LoadReport.Verdict.KEPT);
        assertRestartedInTurn();
        assertThat(Operator.run(roll, 0, playbook, "--ansible")).doesNotContain("Restart etcd");
    }

    @Test
    void a_command_is_guarded_too_and_ignore_errors_does_not_override_the_guard() throws Exception {
        Path playbook = playbook("shell: systemctl daemon-reload && systemctl restart etcd");
        Operator.run(roll, 0, playbook, "--ansible");
        assertRestartedInTurn();

        Operator.exec(roll, "etcd3", "systemctl stop etcd");
        Operator.exec(roll, "etcd2", "rm /etc/systemd/system/etcd.service.d/zz-test.conf");
        assertThat(Operator.run(roll, REFUSED, playbook, "--ansible", "-l", "etcd2"))
                .contains("unhealthy: etcd3");
    }

    private void assertRestartedInTurn() throws Exception {
        List<Outage> outages = Outage.of(roll);
        assertThat(outages).extracting(Outage::host).containsExactly("etcd2", "etcd3", "etcd1");
        for (int i = 1; i < outages.size(); i++) {
            assertThat(outages.get(i).from()).isGreaterThan(outages.get(i - 1).to());
        }
        for (String host : roll.hosts()) {
            assertThat(Operator.exec(roll, host, "grep 'open files' /proc/$(systemctl show -P MainPID etcd)/limits"))
                    .contains("7777");
        }
    }
}
