package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the rollback of a user's own play does to real members, and what it refuses to do. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class RollbackRulesIT {

    @Test
    void a_setting_that_prevents_the_start_is_removed_from_every_member(TestSite site) throws Exception {
        TestRoll roll = cluster(site);
        Path playbook = roll.written("setting.yml", """
            - hosts: etcd
              become: true
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_MAX_WALS=many}
                - command: systemctl daemon-reload
                - systemd: {name: etcd, state: restarted}
            """);

        assertThat(roll.rappel("run", playbook, "-y", "-e", "etcd_waive_checks=options")
                        .status())
                .isIn(ROLLED_BACK, NEEDS_ATTENTION);

        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "cat /etc/etcd.env")).as(host).doesNotContain("many");
        }
        assertServing(roll, TestSite.NEW);
    }

    @Test
    void a_finished_upgrade_is_not_rolled_back(TestSite site) throws Exception {
        TestRoll roll = cluster(site);
        Path playbook = roll.written(
                "upgrade.yml", """
            - hosts: etcd
              become: true
              tasks:
                - copy: {src: "%s", dest: /usr/local/bin/etcd, mode: "0755"}
                - systemd: {name: etcd, state: restarted}
                - wait_for: {path: /run/never, timeout: 1}
            """.formatted(site.release(TestSite.OLD).etcd()));

        assertThat(run(roll, NEEDS_ATTENTION, playbook)).contains("at version 3.7", TestRoll.DOWN);

        assertServing(roll, TestSite.OLD);
    }

    @Test
    void a_data_directory_is_rolled_back_only_until_the_member_has_served_from_it(TestSite site) throws Exception {
        TestRoll roll = cluster(site);
        exec(roll, "etcd1", "rm -rf /srv/moved");
        Path playbook = roll.written("data.yml", """
            - hosts: etcd1
              become: true
              tasks:
                - systemd: {name: etcd, state: stopped}
                - lineinfile: {path: /etc/etcd.env, regexp: ^ETCD_DATA_DIR=, line: ETCD_DATA_DIR=/srv/moved}
                - systemd: {name: etcd, state: started}
            """);
        run(roll, ROLLED_BACK, playbook, "-e", "etcd_waive_checks=data-dir");
        assertServing(roll, TestSite.NEW);

        exec(roll, "etcd1", "rm -rf /srv/moved");
        String refused = run(roll, NEEDS_ATTENTION, move(roll, "cp -a /var/lib/etcd", "ETCD_DATA_DIR"));

        assertThat(refused).contains("its latest data is in /srv/moved");
        assertThat(exec(roll, "etcd1", "cat /etc/etcd.env")).contains("/srv/moved");
        assertServing(roll, TestSite.NEW);
    }

    @ParameterizedTest
    @CsvSource({
        "mv /var/lib/etcd, ETCD_DATA_DIR",
        "mv /var/lib/etcd/member/wal, ETCD_WAL_DIR",
        "cp -a /var/lib/etcd/member/wal, ETCD_WAL_DIR"
    })
    void a_member_stays_with_its_moved_data_also_when_it_is_stopped(String command, String setting, TestSite site)
            throws Exception {
        TestRoll roll = cluster(site);
        exec(roll, "etcd1", "rm -rf /srv/moved");
        run(roll, NEEDS_ATTENTION, move(roll, command, setting));
        assertServing(roll, TestSite.NEW);

        exec(roll, "etcd1", "systemctl stop etcd");
        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "--yes"));

        assertThat(undo.ok()).isFalse();
        assertThat((undo.out() + undo.err()).replaceAll("\\s+", " ")).contains("its latest data is in /srv/moved");
        exec(roll, "etcd1", "systemctl start etcd");
        assertServing(roll, TestSite.NEW);
    }

    @Test
    void a_member_that_was_stopped_before_a_kill_is_started_by_the_rollback(TestSite site) throws Exception {
        TestRoll roll = cluster(site);
        Path playbook = roll.written("stop.yml", """
            - hosts: etcd1
              become: true
              tasks:
                - systemd: {name: etcd, state: stopped}
                - {name: Pause, wait_for: {path: /run/go, timeout: 300}}
                - copy: {dest: /etc/etcd-note, content: new}
                - systemd: {name: etcd, state: started}
                - wait_for: {path: /run/never, timeout: 1}
            """);
        roll.killAt("task_started.*Pause", playbook);
        exec(roll, "etcd1", "touch /run/go");

        assertThat(roll.resume().status()).isEqualTo(ROLLED_BACK);

        exec(roll, "etcd1", "test ! -e /etc/etcd-note");
        assertServing(roll, TestSite.NEW);
    }

    @Test
    void a_member_that_runs_without_serving_is_not_rolled_back(TestSite site) throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(1, TestSite.NEW).style(ConfigStyle.ENV).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        // From its next start on, the member rejects every client.
        exec(roll, "etcd1", "echo ETCD_CLIENT_CERT_ALLOWED_HOSTNAME=nobody >> /etc/etcd.env");
        Path playbook = roll.written(
                "restart.yml", "- {hosts: etcd, become: true, tasks: [systemd: {name: etcd, state: restarted}]}");

        assertThat(run(roll, NEEDS_ATTENTION, playbook, "-e", "etcd_start_deadline=5s"))
                .contains("has not recovered after 5s, and it could not be rolled back");
    }

    @Test
    void a_member_that_cannot_rejoin_is_rolled_back_under_the_reservation_of_its_restart(TestSite site)
            throws Exception {
        TestRoll roll = cluster(site);
        // With Type=simple the process keeps running, but it never answers, so it cannot name its cluster.
        Path playbook = roll.written("isolate.yml", """
            - hosts: etcd1
              become: true
              tasks:
                - file: {path: /etc/systemd/system/etcd.service.d, state: directory}
                - copy:
                    dest: /etc/systemd/system/etcd.service.d/isolated.conf
                    content: |
                      [Service]
                      Type=simple
                      Environment=HTTP_PROXY=http://127.0.0.1:9
                - lineinfile:
                    path: /etc/etcd.env
                    regexp: ^ETCD_LISTEN_PEER_URLS=
                    line: ETCD_LISTEN_PEER_URLS=http://127.0.0.1:2380
                - systemd: {name: etcd, state: restarted, daemon_reload: true}
            """);

        String output =
                run(roll, ROLLED_BACK, playbook, "-e", "etcd_start_deadline=10s", "-e", "etcd_waive_checks=peer-url");

        assertThat(output).contains("has not recovered after 10s").doesNotContain("not reserved on a majority");
        assertServing(roll, TestSite.NEW);
    }

    /** Returns a play that gives etcd1 a new directory, starts it there, and then fails. */
    private static Path move(TestRoll roll, String command, String setting) throws Exception {
        return roll.written("move.yml", """
            - hosts: etcd1
              become: true
              tasks:
                - systemd: {name: etcd, state: stopped}
                - command: %1$s /srv/moved
                - lineinfile: {path: /etc/etcd.env, regexp: ^%2$s=, line: %2$s=/srv/moved}
                - systemd: {name: etcd, state: started}
                - wait_for: {path: /run/never, timeout: 1}
            """.formatted(command, setting));
    }

    private static TestRoll cluster(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        assertThat(roll.cluster().etcdctl("put", "kept", "yes").ok()).isTrue();
        return roll;
    }

    private static void assertServing(TestRoll roll, EtcdVersion version) throws Exception {
        roll.assertAllOn(version.toString());
        assertThat(roll.keys("kept")).isOne();
    }
}
