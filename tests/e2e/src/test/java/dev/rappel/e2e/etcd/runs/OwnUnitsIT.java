package dev.rappel.e2e.etcd.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.testkit.ExitCodes;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's own units and playbooks, which the bundled ones do not resemble. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class OwnUnitsIT {
    private static final Path RESTART = Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml");

    private static TestRoll memberWith(TestSite site, String settings) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.OLD).style(ConfigStyle.ENV));
        var _ = Operator.exec(roll, "etcd1", """
            mkdir -p /etc/systemd/system/etcd.service.d
            cat > /etc/systemd/system/etcd.service.d/own.conf <<'END'
            [Service]
            %s
            END
            rm -f /tmp/etcd.log
            systemctl daemon-reload; systemctl stop etcd; systemctl start --no-block etcd
            set -a; . /etc/etcd.env; etcdctl --command-timeout 30s --dial-timeout 30s put a b
            """.formatted(settings));
        return roll;
    }

    @Test
    void a_member_whose_unit_never_gets_ready_is_restarted_and_rolled_back(TestSite site) throws Exception {
        TestRoll roll = memberWith(site, """
            Type=notify
            TimeoutStartSec=0
            ExecStart=
            ExecStart=/bin/sh -c "/usr/local/bin/etcd >>/tmp/etcd.log 2>&1"
            """);
        Path failing = roll.written("failing.yml", """
            - hosts: etcd
              become: true
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_LOG_LEVEL=warn}
                - etcd.start:
                - wait_for: {port: 1, timeout: 1}
            """);

        assertThat(Operator.run(roll, 0, RESTART, "-e", "etcd_restart_all=true"))
                .contains("restarted, serving");
        assertThat(Operator.run(roll, ExitCodes.ROLLED_BACK, failing))
                .contains("etcd serves")
                .doesNotContain("DOWN");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "StandardError=append:/tmp/etcd.log",
                "WorkingDirectory=/tmp\nStandardError=null\nEnvironment=ETCD_LOG_OUTPUTS=etcd.log",
                "ExecStart=\nExecStart=/bin/sh -c \"exec /usr/local/bin/etcd 2>>/tmp/etcd.log\""
            })
    void health_reads_why_a_member_has_failed_from_its_log_file(String settings, TestSite site) throws Exception {
        TestRoll roll = memberWith(site, settings + "\nRestart=no");
        var _ = Operator.exec(roll, "etcd1", """
            systemctl stop etcd
            . /etc/etcd.env; db=$ETCD_DATA_DIR/member/snap/db; rm "$db"; mkdir "$db"
            systemctl start etcd || :
            timeout 30 sh -c 'until systemctl -q is-failed etcd; do sleep 0.2; done'
            """);

        LocalCommand.Result health = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-health.yml"));

        assertThat(health.status()).isNotZero();
        assertThat(health.out() + health.err()).containsAnyOf("snap/db", "failed to open database");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "- {hosts: etcd, become: true, strategy: {serial: 1}, tasks: [etcd.start: {}]}"})
    void a_roll_names_a_file_that_was_put_back_and_its_resume_repairs_it(String secondPass, TestSite site)
            throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.ENV));
        roll.lead("etcd3");
        Path playbook = roll.written("option.yml", """
            - hosts: etcd
              become: true
              strategy: {serial: 1, soak: 3s}
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_LOG_LEVEL=warn}
                - etcd.start:
            """ + secondPass);

        FutureTask<LocalCommand.Result> run = roll.begin(playbook);
        roll.until(run, () -> roll.rolled(0).contains("etcd1"));
        var _ = Operator.exec(roll, "etcd1", "sed -i /LOG_LEVEL=warn/d /etc/etcd.env");

        assertThat(run.get().status()).isEqualTo(ExitCodes.FAILED);
        assertThat(run.get().out()).contains("/etc/etcd.env has changed since");
        assertThat(roll.resume().status()).isZero();
        assertThat(Operator.exec(roll, "etcd1", "cat /etc/etcd.env")).contains("LOG_LEVEL=warn");
    }

    @Test
    void a_restart_of_the_leader_does_not_follow_the_role(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.lead("etcd1");
        Map<String, String> before = roll.processes();

        String output = Operator.run(roll, 0, roll.written("leader.yml", """
            - hosts: etcd
              become: true
              strategy: {serial: 1, order: inventory_hostname}
              tasks:
                - etcd.member:
                - systemd: {name: etcd, state: restarted}
                  when: etcd.is_leader
            """));

        assertThat(output).contains("1 restart,");
        assertThat(roll.processes().entrySet())
                .filteredOn(now -> !before.entrySet().contains(now))
                .hasSize(1);
    }
}
