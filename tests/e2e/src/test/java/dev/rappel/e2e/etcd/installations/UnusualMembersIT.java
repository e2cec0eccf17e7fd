package dev.rappel.e2e.etcd.installations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.e2e.etcd.starts.StartLab;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.ExitCodes;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What Rappel says about healthy members in unusual installations, and what it refuses there. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("installations")
final class UnusualMembersIT {
    private static final Traits BESIDE_UNUSED = Traits.plain().with(Trait.UNIT, "beside-unused");

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @AfterAll
    static void removeUnits() throws Exception {
        Installation.remove(site);
    }

    private static String output(LocalCommand.Result result, int status) {
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    @Test
    void the_only_server_is_inferred_unless_the_default_unit_is_in_use_or_data_is_at_stake() throws Exception {
        Installation installation = Installation.create(site, BESIDE_UNUSED, TestSite.OLD);
        String pid = installation.shell("pgrep -x etcd");
        assertThat(output(installation.rappel("etcd-health"), 0)).contains("etcd_unit=etcd3, as found on etcd1");
        assertThat(output(installation.rappel("etcd-backup"), 0)).contains("etcd_unit=etcd3, as found on etcd1");
        Path snapshot = RecoveryIT.snapshot(installation.roll().directory());

        assertThat(output(
                        installation.rappel(
                                "etcd-restore",
                                "-e",
                                "etcd_snapshot=" + snapshot,
                                "-e",
                                "etcd_restore_while_serving=true"),
                        ExitCodes.REFUSED))
                .contains("etcd3")
                .doesNotContain("as found on");

        installation.shell("systemctl enable -q etcd");
        assertThat(output(installation.rappel("etcd-health"), ExitCodes.REFUSED))
                .contains("etcd runs there as etcd3", "-e etcd_unit=etcd3")
                .doesNotContain("STOPPED", "NO QUORUM", "move it back", "--no-block");
        assertThat(installation.run("etcd-health")).contains("is healthy");
        assertThat(installation.shell("pgrep -x etcd")).isEqualTo(pid);
    }

    @Test
    @Tag("slow")
    void a_stopped_member_beside_another_cluster_stays_the_member() throws Exception {
        Installation installation =
                Installation.create(site, Traits.plain().with(Trait.NEIGHBOUR, "other-cluster"), TestSite.OLD);
        installation.shell("await_serving http://127.0.0.1:2383; systemctl disable -q --now etcd");

        String output = output(installation.rappel("etcd-health"), ExitCodes.REFUSED);

        assertThat(output)
                .contains("STOPPED", "etcd runs there as etcd-neighbour")
                .doesNotContain("as found on");
        installation.shell(Operator.remedy(output, "systemctl daemon-reload; systemctl start etcd.service --no-block")
                .group());
        installation.shell("await_serving " + installation.first().clientUrl());
        installation.assertServes(TestSite.OLD);

        installation.shell("systemctl enable -q etcd; systemctl stop etcd; rm -r %s/member"
                .formatted(installation.first().data()));
        assertThat(output(installation.rappel("etcd-health"), ExitCodes.REFUSED))
                .doesNotContain("/srv/gen/events");
    }

    @Test
    @Tag("slow")
    void a_resumed_run_keeps_to_the_inferred_unit_of_a_member_that_is_down() throws Exception {
        Installation installation = Installation.create(site, BESIDE_UNUSED, TestSite.OLD);
        Path playbook = installation.roll().written("pause.yml", """
                - hosts: etcd
                  become: true
                  tasks:
                    - etcd.stop:
                - hosts: etcd
                  become: true
                  tasks:
                    - command: {argv: [test, -e, /srv/gen/go], read_only: true}
                    - etcd.start:
                """);
        assertThat(installation.rappel(playbook.toString()).status()).isNotZero();
        installation.shell("touch /srv/gen/go; systemctl stop etcd3");

        assertThat(output(installation.roll().resume(), 0)).contains("etcd_unit=etcd3, as found on etcd1");

        installation.assertServes(TestSite.OLD);
    }

    @Test
    @Tag("slow")
    void a_unit_that_systemd_reads_differently_stops_only_the_edits_of_options() throws Exception {
        Installation installation = Installation.create(site, Traits.plain(), TestSite.OLD);
        // With its old time, systemd does not notice the edit.
        installation.shell("""
                cd /etc/systemd/system
                cp -p etcd.service /tmp/gen-unit
                sed -i 's/ --data-dir=[^ ]*//' etcd.service
                touch -r /tmp/gen-unit etcd.service""");

        assertThat(output(installation.rappel("etcd-health"), 0))
                .contains("differently from systemd")
                .doesNotContain("do not restart");
        assertThat(output(
                        installation.rappel(
                                TestRoll.DOWN,
                                "-e",
                                "etcd_archive=" + site.release(TestSite.NEW).archive()),
                        ExitCodes.REFUSED))
                .contains("Rappel reads ExecStart= of etcd.service differently")
                .doesNotContain("m1.etcd");
        Path restart = installation
                .roll()
                .written(
                        "restart.yml",
                        "- {hosts: etcd, become: true, tasks: [{systemd: {name: etcd, state: restarted}}]}");
        assertThat(output(installation.rappel(restart.toString()), 0)).contains("differently from systemd");
        installation.assertServes(TestSite.OLD);
    }

    @Test
    @Tag("slow")
    void a_start_that_outlasts_its_timeout_is_named_before_and_after_systemd_ends_it() throws Exception {
        Installation installation = Installation.create(site, Traits.plain().with(Trait.START, "slow"), TestSite.OLD);
        installation.run("etcd-rolling-restart");

        assertThat(output(installation.rappel("etcd-health"), 0)).contains("TimeoutStartSec is 1s");

        installation.shell("systemctl restart etcd || :");
        assertThat(output(installation.rappel("etcd-health"), ExitCodes.REFUSED))
                .contains("systemd has ended it after TimeoutStartSec");
    }

    @Test
    @Tag("slow")
    void a_cluster_is_not_called_unhealthy_for_members_under_another_unit_name() throws Exception {
        Installation.remove(site);
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        for (String host : List.of("etcd1", "etcd3")) {
            Operator.exec(
                    roll,
                    host,
                    "cd /etc/systemd/system; cp etcd.service kv.service; systemctl stop etcd; systemctl start kv");
        }

        String output = Operator.run(
                roll,
                ExitCodes.REFUSED,
                Path.of("../../playbooks/etcd-health.yml").toAbsolutePath());

        assertThat(output).contains("could not be checked", "kv").doesNotContain("UNHEALTHY", "no quorum", "STOPPED");
        for (String host : List.of("etcd1", "etcd3")) {
            Operator.exec(roll, host, "systemctl stop kv; rm /etc/systemd/system/kv.service; systemctl daemon-reload");
        }
    }

    @Test
    @Tag("slow")
    void starting_a_conflicting_unit_on_all_hosts_is_refused() throws Exception {
        Installation.remove(site);
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        for (String host : roll.hosts()) {
            Operator.exec(
                    roll,
                    host,
                    "printf '[Unit]\\nConflicts=etcd.service\\n[Service]\\nExecStart=/bin/sleep 600\\n' >/etc/systemd/system/maintenance.service");
        }
        Map<String, String> before = roll.processes();

        for (String task :
                List.of("systemd: {name: maintenance, state: started}", "command: systemctl start maintenance")) {
            Path playbook = roll.written("start.yml", "- {hosts: etcd, become: true, tasks: [{%s}]}".formatted(task));
            assertThat(Operator.run(roll, ExitCodes.REFUSED, playbook)).contains("quorum");
        }

        assertThat(roll.processes()).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void members_that_share_a_binary_can_all_start_in_a_pause_and_after_its_rollback() throws Exception {
        StartLab.assume34IsAvailable();
        Traits traits = Traits.plain().with(Trait.NEIGHBOUR, "members").with(Trait.BINARIES, "shared");
        Installation installation = Installation.create(site, traits, Playbook34.OLD);

        installation.run(
                ExitCodes.PAUSED,
                "etcd-downgrade-3.5-to-3.4",
                "--stop-after",
                "1",
                "-e",
                "etcd_archive=" + site.release(ReleaseStore.LAST_34).archive());
        installation.shell(
                "systemctl daemon-reload; for unit in etcd etcd-m2 etcd-m3; do systemctl restart $unit; done");
        installation.assertServes(ReleaseStore.LAST_34);

        installation.run("etcd-back-to-3.5");
        installation.assertServes(Playbook34.OLD);
    }

    @Test
    @Tag("slow")
    void members_on_one_machine_are_not_rebooted_and_their_killed_restore_is_resumed() throws Exception {
        Installation installation =
                Installation.create(site, Traits.plain().with(Trait.NEIGHBOUR, "members"), TestSite.OLD);
        installation.run("etcd-rolling-restart", "-e", "etcd_restart_all=true");
        assertThat(output(
                        installation.rappel(
                                "etcd-reboot-hosts",
                                "-e",
                                "etcd_reboot_only_if_needed=false",
                                "-e",
                                "etcd_update_packages=false"),
                        ExitCodes.REFUSED))
                .contains("on the same machine")
                .doesNotContain("left stopped by this playbook");

        installation.run("etcd-backup");
        String snapshot =
                "etcd_snapshot=" + RecoveryIT.snapshot(installation.roll().directory());
        installation.stopMembers();
        installation.killAt("\"act_ended\".*etcd-m2.service", "etcd-restore", "-e", snapshot);

        output(installation.roll().resume(), 0);
        installation.assertServes(TestSite.OLD);
        assertThat(installation.run("etcd-restore", "-e", snapshot)).contains("No changes");
    }

    @Test
    @Tag("slow")
    void a_conflicting_start_names_the_stop_and_a_refused_task_gets_no_advice_about_the_unused_unit() throws Exception {
        Installation installation = Installation.create(site, BESIDE_UNUSED, TestSite.OLD);
        Path start = installation
                .roll()
                .written(
                        "start.yml", "- {hosts: etcd, become: true, tasks: [{systemd: {name: etcd, state: started}}]}");
        assertThat(Operator.plan(installation.roll(), start, "-e", "etcd_unit=etcd3"))
                .contains("this stops etcd3.service", "the playbook leaves it stopped")
                .doesNotContain("set etcd_unit");

        Path move = installation.roll().written("move.yml", """
                - hosts: etcd
                  become: true
                  tasks:
                    - copy: {dest: /etc/systemd/system/etcd3.service.d/bad.conf, content: "[Service]\\nUser=no-such-user\\n"}
                    - systemd: {name: etcd3, state: restarted, daemon_reload: true}
                """);
        installation.shell("mkdir -p /etc/systemd/system/etcd3.service.d");
        assertThat(output(installation.rappel(move.toString()), ExitCodes.REFUSED))
                .contains("no-such-user")
                .doesNotContain("may be the member");
    }
}
