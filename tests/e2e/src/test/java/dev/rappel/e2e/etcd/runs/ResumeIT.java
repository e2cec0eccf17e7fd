package dev.rappel.e2e.etcd.runs;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hand-written playbooks that are killed after some members have finished. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class ResumeIT {
    @Test
    void finished_restarts_and_run_once_commands_are_not_repeated() throws Exception {
        TestSite site = TestSite.up(LabName.of("resume"), 3, TestSite.variedHosts());
        try {
            TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
            resumeMaintenance(roll);
            resumeMigration(roll);
            resumeDuringRestart(roll);
        } finally {
            site.down();
        }
    }

    private static void resumeMaintenance(TestRoll roll) throws Exception {
        roll.lead("etcd3");
        Path playbook = roll.written("maintenance.yml", """
            - hosts: etcd
              become: true
              serial: 1
              tasks:
                - shell: echo {{inventory_hostname}} >> /srv/drained
                  delegate_to: etcd1
                - lineinfile: {path: /srv/app.conf, create: true, regexp: '^maintenance=', line: maintenance=true}
                - shell: {cmd: "echo dumped | tee -a /srv/dumps > /srv/dump", creates: /srv/dump}
                - systemd: {name: etcd, state: restarted}
                - file: {path: /srv/dump, state: absent}
                - lineinfile: {path: /srv/app.conf, create: true, regexp: '^maintenance=', line: maintenance=false}
            """);
        Map<String, String> before = roll.processes();
        roll.killAt("host_done.*etcd2", playbook);
        Map<String, String> killed = roll.processes();

        resume(roll);

        assertThat(roll.processes())
                .containsEntry("etcd1", killed.get("etcd1"))
                .containsEntry("etcd2", killed.get("etcd2"))
                .allSatisfy((host, process) -> assertThat(process).isNotEqualTo(before.get(host)));
        assertThat(lines(roll, "/srv/app.conf")).hasSize(3).containsOnly("maintenance=false");
        assertThat(lines(roll, "/srv/dumps")).hasSize(3);
        assertThat(lines(roll, "/srv/drained")).startsWith("etcd1", "etcd2", "etcd3");
    }

    private static void resumeMigration(TestRoll roll) throws Exception {
        String _ = roll.leader();
        roll.lead("etcd1");
        Path playbook = roll.written("migration.yml", """
            - hosts: etcd
              become: true
              tasks:
                - systemd: {name: etcd, state: stopped}
                - shell: echo {{inventory_hostname}} >> /srv/migrated
                  run_once: true
                - name: Start
                  systemd: {name: etcd, state: started}
            """);
        roll.killAt("(?m)^(?=.*task_ended)(?=.*Start)(?=.*etcd2)", playbook);
        String finished = roll.processes().get("etcd2");

        resume(roll);

        assertThat(lines(roll, "/srv/migrated")).containsExactly("etcd2");
        assertThat(roll.processes()).containsEntry("etcd2", finished);
        roll.assertAllOn(TestSite.NEW.toString());
    }

    /** The health check at the start of the playbook would see the member down. */
    private static void resumeDuringRestart(TestRoll roll) throws Exception {
        roll.host("etcd1").exec("""
            mkdir -p /etc/systemd/system/etcd.service.d
            printf '[Service]\\nExecStartPre=/bin/sh -c "while test -e /run/hold; do sleep 0.2; done"\\n' \
              > /etc/systemd/system/etcd.service.d/hold.conf
            systemctl daemon-reload
            touch /run/hold
            """);
        Path playbook = roll.written("restart.yml", """
            - hosts: etcd
              become: true
              tasks:
                - etcd.health:
                  run_once: true
            - hosts: etcd1
              become: true
              tasks:
                - systemd: {name: etcd, state: restarted}
            """);
        String before = roll.processes().get("etcd1");
        roll.killAt("act_started.*etcd1", playbook);
        // In case the kill came before the host had the command.
        roll.host("etcd1").exec("systemctl restart --no-block etcd");
        LocalCommand.Result impatient = roll.resume("-e", "etcd_start_deadline=1s");
        assertThat(impatient.status()).as(impatient.out()).isEqualTo(REFUSED);
        assertThat(impatient.out()).contains("has not recovered after 1s");
        roll.host("etcd1").exec("systemd-run /bin/sh -c 'sleep 15; rm /run/hold'");

        resume(roll);

        assertThat(roll.processes().get("etcd1")).isNotEqualTo(before);
        assertThat(roll.cluster().status().isHealthy()).isTrue();
    }

    private static void resume(TestRoll roll) throws Exception {
        LocalCommand.Result resumed = roll.resume("--accept", "repeated-command");
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
    }

    /** Returns the lines of a file on all hosts that have it. */
    private static List<String> lines(TestRoll roll, String path) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String host : roll.hosts()) {
            lines.addAll(roll.host(host).exec("cat \"$1\"", path).out().lines().toList());
        }
        return lines;
    }
}
