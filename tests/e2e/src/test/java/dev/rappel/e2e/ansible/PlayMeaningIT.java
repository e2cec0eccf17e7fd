package dev.rappel.e2e.ansible;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Ansible plays whose effect depends on real services: a cold restore, and an init script that hides a failure. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class PlayMeaningIT {
    private static final String RESTORE = """
        - copy: {src: snapshot.db, dest: /srv/restore.db}
        - shell: |
            set -e; owner=$(stat -c %U: {{ etcd_data_dir }}); rm -rf {{ etcd_data_dir }}/member
            etcdutl snapshot restore /srv/restore.db --data-dir /srv/restored --name {{ inventory_hostname }} \\
              --initial-cluster $(paste -sd, /srv/peers) \\
              --initial-advertise-peer-urls $(sed -n 's/^{{ inventory_hostname }}=//p' /srv/peers)
            mv /srv/restored/member {{ etcd_data_dir }}; chown -R $owner {{ etcd_data_dir }}
        """;

    /** Like an init script, it returns at once and stays active when its daemon has exited. */
    private static final String DAEMON = """
        echo 1000 >/etc/daemon.conf
        cat >/etc/systemd/system/daemon.service <<'UNIT'
        [Service]
        Type=forking
        GuessMainPID=no
        RemainAfterExit=yes
        ExecStart=/bin/sh -c 'xargs sleep </etc/daemon.conf &'
        UNIT
        systemctl start daemon
        """;

    private final TestRoll roll;

    PlayMeaningIT(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
    }

    private String run(int status, String playbook) throws Exception {
        return Operator.run(roll, status, roll.written("site.yml", playbook), "--ansible");
    }

    private static String cold(boolean allowOutage, String work) {
        return """
        - hosts: etcd
          become: true
          gather_facts: false
          allow_outage: %s
          vars: {etcd_data_dir: /var/lib/etcd}
          tasks:
            - service: {name: etcd, state: stopped}
        %s
            - service: {name: etcd, state: started}
        """.formatted(allowOutage, work.indent(4));
    }

    @Test
    void a_cold_restore_is_blocked_and_restores_the_cluster_with_allow_outage() throws Exception {
        String snapshot = Operator.exec(
                roll,
                "etcd1",
                "{ etcdctl put k good; etcdctl snapshot save /srv/s.db; etcdctl put k bad; } >&2; base64 /srv/s.db");
        Files.write(
                roll.directory().resolve("snapshot.db"), Base64.getMimeDecoder().decode(snapshot));
        for (String host : roll.hosts()) {
            Operator.exec(roll, host, "etcdctl member list | cut -d, -f3,4 | sed 's/^ //; s/, /=/' >/srv/peers");
        }

        assertThat(run(REFUSED, cold(false, RESTORE))).contains("restores a snapshot", "`allow_outage: true`");
        run(0, cold(true, RESTORE));

        for (String host : roll.hosts()) {
            assertThat(Operator.exec(roll, host, "etcdctl get k --print-value-only"))
                    .isEqualTo("good");
        }
    }

    @Test
    void file_modules_that_reset_the_members_are_blocked_and_others_roll() throws Exception {
        assertThat(run(REFUSED, cold(false, "- file: {path: '{{ etcd_data_dir }}/member', state: absent}")))
                .contains("deletes the member's data");
        assertThat(run(
                        REFUSED,
                        cold(false, "- lineinfile: {path: /etc/environment, line: ETCD_FORCE_NEW_CLUSTER=true}")))
                .contains("forces a new cluster");
        assertThat(run(REFUSED, cold(false, "- copy: {src: site.yml, dest: '{{ etcd_data_dir }}/member/snap/db'}")))
                .contains("restores a snapshot");
        assertThat(run(0, cold(false, "- command: cp -a {{ etcd_data_dir }} /srv/backup")))
                .contains("runs as a roll");
    }

    @Test
    void a_daemon_without_a_main_pid_that_exits_stops_the_roll() throws Exception {
        for (String host : roll.hosts()) {
            Operator.exec(roll, host, DAEMON);
        }
        String play = """
            - hosts: etcd
              become: true
              gather_facts: false
              serial: 1
              vars: {rappel_restart_watch: 3s}
              tasks:
                - copy: {dest: /etc/daemon.conf, content: "1"}
                - %s
            """;

        assertThat(run(ROLLED_BACK, play.formatted("service: {name: daemon, state: restarted}")))
                .contains("daemon.service has no process after its restart");
        for (String host : roll.hosts()) {
            assertThat(Operator.exec(roll, host, "systemctl status daemon")).contains("sleep 1000");
        }

        LocalCommand.Result command = roll.rappel(
                "run",
                roll.written("site.yml", play.formatted("command: systemctl restart daemon")),
                "--ansible",
                "-y");
        assertThat(command.ok()).isFalse();
        assertThat(command.out() + command.err()).contains("daemon.service has no process");
    }
}
