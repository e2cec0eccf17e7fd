package dev.rappel.e2e.etcd.runs;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Playbooks of generic modules against a real cluster: the service guard keeps its quorum. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class ServiceGuardIT {
    private static final String RESTART = "systemd: {name: etcd, state: restarted}";
    private static final String STOP = "service: {name: etcd, state: stopped}";
    private static final String START = "systemd: {name: etcd, state: started}";

    private final TestSite site;

    ServiceGuardIT(TestSite site) {
        this.site = site;
    }

    private TestRoll cluster() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd1");
        return roll;
    }

    private static Path play(TestRoll roll, String keyword, String... tasks) throws IOException {
        return roll.written(
                "play.yml",
                "- hosts: etcd\n  become: true\n  "
                        + keyword
                        + "\n  tasks:\n    - "
                        + String.join("\n    - ", tasks)
                        + "\n");
    }

    private static String run(TestRoll roll, int exitCode, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result result = roll.rappel(
                "run",
                playbook,
                Stream.concat(Stream.of("-y"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(exitCode);
        return result.out() + result.err();
    }

    /** Runs under load, and checks that the members were down one at a time, in this order. */
    private static String rolls(TestRoll roll, Path playbook, String... order) throws Exception {
        String output;
        LoadReport load;
        try (LoadClient clients = LoadClient.start(roll.load("guard/").perSecond(TestRoll.RATE))) {
            output = run(roll, 0, playbook);
            load = clients.stop();
        }
        assertThat(load.verdict()).as(load.text()).isEqualTo(LoadReport.Verdict.KEPT);
        List<Outage> outages = Outage.of(roll);
        assertThat(outages).extracting(Outage::host).containsExactly(order);
        for (int i = 1; i < outages.size(); i++) {
            assertThat(outages.get(i).from()).isGreaterThan(outages.get(i - 1).to());
        }
        return output;
    }

    @Test
    @Tag("slow")
    void a_drop_in_restarts_the_members_one_at_a_time_with_the_leader_last() throws Exception {
        TestRoll roll = cluster();
        Path playbook = play(
                roll,
                "name: Limits",
                "file: {path: /etc/systemd/system/etcd.service.d, state: directory}",
                "copy: {dest: /etc/systemd/system/etcd.service.d/zz-test.conf, content: \"[Service]\\n"
                        + "LimitNOFILE=70000\\n"
                        + "\"}",
                START);

        assertThat(rolls(roll, playbook, "etcd2", "etcd3", "etcd1"))
                .contains("one member at a time: etcd2, etcd3, etcd1", "leadership");

        assertThat(roll.rappel("plan", playbook, "--detailed-exitcode").status())
                .isZero();
    }

    @Test
    void only_allow_outage_stops_a_quorum_and_a_stopped_cluster_can_be_started() throws Exception {
        TestRoll roll = cluster();
        Map<String, String> processes = roll.processes();

        assertThat(run(roll, REFUSED, play(roll, "serial: 1", STOP))).contains("quorum", "allow_outage");
        assertThat(roll.processes()).isEqualTo(processes);

        // The others are outside the limit, and are queried through this host.
        run(roll, 0, play(roll, "name: One", STOP), "-l", "etcd1");
        assertThat(run(roll, REFUSED, play(roll, "name: Two", STOP), "-l", "etcd2"))
                .contains("unhealthy: etcd1");

        assertThat(run(roll, 0, play(roll, "allow_outage: true", STOP))).contains("OUTAGE ALLOWED");
        run(roll, 0, play(roll, "name: Cold start", START));
        roll.assertAllOn("3.7.5");
    }

    @Test
    @Tag("slow")
    void a_member_stays_the_only_one_down_from_its_stop_to_its_start() throws Exception {
        TestRoll roll = cluster();

        rolls(
                roll,
                play(roll, "name: Maintenance", STOP, "command: sleep 1", "command: systemctl start etcd"),
                "etcd2",
                "etcd3",
                "etcd1");
    }

    @Test
    @Tag("slow")
    void a_command_that_declares_its_disruption_is_guarded() throws Exception {
        TestRoll roll = cluster();

        rolls(
                roll,
                play(roll, "serial: 1", "command: {cmd: systemctl --no-block restart etcd, disrupts: etcd}"),
                "etcd2",
                "etcd3",
                "etcd1");
    }

    @Test
    @Tag("slow")
    void a_restart_in_the_background_is_awaited_or_refused() throws Exception {
        TestRoll roll = cluster();

        assertThat(run(
                        roll,
                        REFUSED,
                        play(roll, "serial: 1", "command: systemd-run --on-active=5 systemctl restart etcd")))
                .contains("in the background");
        rolls(
                roll,
                play(roll, "name: Job", "shell: nohup systemctl restart etcd >/dev/null 2>&1 &"),
                "etcd2",
                "etcd3",
                "etcd1");
    }

    @Test
    @Tag("slow")
    void a_background_job_that_stops_a_member_is_awaited_until_it_starts_it() throws Exception {
        TestRoll roll = cluster();
        String job = "command: systemd-run --no-block sh -c 'systemctl stop etcd; sleep 4; systemctl start etcd'";

        rolls(roll, play(roll, "name: Job", job), "etcd2", "etcd3", "etcd1");
    }

    @Test
    @Tag("slow")
    void a_unit_that_restarts_a_member_is_awaited_or_refused() throws Exception {
        TestRoll roll = cluster();
        String install = """
            copy: {dest: /etc/systemd/system/bounce.service, mode: '0644', content: "[Service]\\nType=%s\\n\
            ExecStart=/bin/sh -c 'systemctl stop etcd; sleep 4; systemctl start etcd'\\n"}""";
        String start = "systemd: {name: bounce, state: started, daemon_reload: true}";

        run(roll, REFUSED, play(roll, "name: Job", install.formatted("simple"), start));
        rolls(roll, play(roll, "name: Job", install.formatted("oneshot"), start), "etcd2", "etcd3", "etcd1");

        roll.host("etcd3").exec("systemctl stop etcd");
        assertThat(run(roll, REFUSED, play(roll, "name: Job", start), "-l", "etcd1"))
                .contains("lose its quorum");
        assertThat(run(roll, REFUSED, play(roll, "gather_facts: false", start), "-l", "etcd1", "--ansible"))
                .contains("lose its quorum");
    }

    @Test
    @Tag("slow")
    void a_reboot_must_not_follow_the_task_that_disables_the_member() throws Exception {
        TestRoll roll = cluster();
        Path playbook = play(roll, "name: Reboot", "systemd: {name: etcd, enabled: false}", "reboot:");

        assertThat(run(roll, REFUSED, playbook)).contains("--accept etcd-disabled-unit");
        assertThat(roll.host("etcd2").exec("systemctl is-enabled etcd").ok()).isTrue();
    }

    @Test
    @Tag("slow")
    void a_kill_is_guarded_if_it_hits_a_member() throws Exception {
        TestRoll roll = cluster();
        String kill = "shell: kill $(pidof etcd)";

        assertThat(run(roll, 0, play(roll, "name: Kill", kill, START))).contains("leadership");
        roll.host("etcd3").exec("systemctl stop etcd");
        Map<String, String> processes = roll.processes();
        assertThat(run(roll, REFUSED, play(roll, "name: Kill", kill), "-l", "etcd1"))
                .contains("lose its quorum");
        run(roll, 0, play(roll, "name: Others", "shell: kill -0 $(pidof etcd); pkill nginx || true"), "-l", "etcd1");

        assertThat(roll.processes()).isEqualTo(processes);

        roll.host("etcd3").exec("systemctl start etcd && kill -STOP $(pidof etcd)");
        run(roll, 0, play(roll, "name: Repair", "shell: kill -KILL $(pidof etcd)", START), "-l", "etcd3");
    }

    @Test
    @Tag("slow")
    void a_reboot_is_guarded() throws Exception {
        TestRoll roll = cluster();

        rolls(roll, play(roll, "name: Reboot", "reboot:"), "etcd2", "etcd3", "etcd1");
    }

    @Test
    @Tag("slow")
    void a_unit_that_the_member_requires_is_guarded() throws Exception {
        TestRoll roll = cluster();
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec("""
                cd /etc/systemd/system && mkdir -p etcd.service.d
                printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > storage.service
                printf '[Unit]\\nRequires=storage.service\\n' > etcd.service.d/zz-test.conf
                systemctl daemon-reload && systemctl start storage
                """).ok()).isTrue();
        }

        run(roll, REFUSED, play(roll, "name: Stop", "systemd: {name: storage, state: stopped}"));
        rolls(
                roll,
                play(roll, "name: Restart", "systemd: {name: storage, state: restarted}"),
                "etcd2",
                "etcd3",
                "etcd1");
    }

    @Test
    @Tag("slow")
    void without_credentials_a_restart_is_a_hazard_and_needs_running_peers() throws Exception {
        TestRoll roll = cluster();
        for (String step : List.of("user add root:s3cret-pw", "user grant-role root root", "auth enable")) {
            assertThat(roll.cluster().etcdctl(step.split(" ")).ok()).isTrue();
        }

        assertThat(run(roll, REFUSED, play(roll, "name: All", RESTART))).contains("etcd_auth_user");
        assertThat(run(roll, REFUSED, play(roll, "serial: 1", "command: systemctl restart etcd")))
                .contains("--accept guard-cannot-answer", "etcd_auth_user");
        run(roll, 0, play(roll, "name: Harmless", "command: 'true'"));
        run(roll, 0, play(roll, "name: All", RESTART), "--accept", "guard-cannot-answer");
        assertThat(Outage.assertOneAtATime(roll)).hasSize(3);
        assertThat(run(
                        roll,
                        0,
                        play(roll, "name: All", RESTART),
                        "-e",
                        "etcd_auth_user=root",
                        "-e",
                        "etcd_auth_password=s3cret-pw"))
                .contains("one member at a time")
                .doesNotContain("guard-cannot-answer", "s3cret-pw");

        roll.host("etcd3").exec("systemctl stop etcd");
        assertThat(run(
                        roll,
                        REFUSED,
                        play(roll, "serial: 1", RESTART),
                        "-l",
                        "etcd1",
                        "--accept",
                        "guard-cannot-answer"))
                .contains("not running");
    }

    @Test
    @Tag("slow")
    void a_rollback_restarts_the_member_only_if_the_cluster_can_spare_it() throws Exception {
        TestRoll roll = cluster();
        String edit =
                "systemd: {name: etcd, state: started, drop_ins: {zz-test.conf: \"[Service]\\nLimitNOFILE=70000\\n\"}}";

        run(roll, ROLLED_BACK, play(roll, "serial: 1", edit, "wait_for: {path: /run/go, timeout: 1}"));
        assertThat(Outage.of(roll)).extracting(Outage::host).containsExactly("etcd2", "etcd2");

        FutureTask<LocalCommand.Result> second = roll.begin(
                play(roll, "serial: 1", edit, "command: touch /run/go", "wait_for: {path: /run/never, timeout: 8}"),
                "-e",
                "etcd_quorum_timeout=2s");
        roll.until(second, () -> roll.host("etcd2").exec("test -e /run/go").ok());
        roll.host("etcd3").exec("systemctl stop etcd");

        assertThat(second.get().status()).isEqualTo(NEEDS_ATTENTION);
        assertThat(roll.cluster().etcdctl("put", "still", "serving").ok()).isTrue();
    }

    @Test
    @Tag("slow")
    void a_single_member_restarts_with_a_note() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.OLD));

        assertThat(run(roll, 0, play(roll, "name: Alone", RESTART))).contains("only voter");
    }

    @Test
    @Tag("slow")
    void the_last_member_of_a_cluster_without_a_quorum_may_be_restarted() throws Exception {
        TestRoll roll = cluster();
        roll.host("etcd2").exec("systemctl stop etcd");
        roll.host("etcd3").exec("systemctl stop etcd");

        run(roll, 0, play(roll, "name: Repair", RESTART));

        roll.assertAllOn("3.7.5");
    }

    @Test
    @Tag("slow")
    void etcd_modules_work_with_a_limit_and_ignore_allow_outage() throws Exception {
        TestRoll roll = cluster();

        run(roll, 0, play(roll, "name: One", "etcd.start: {always: true}"), "-l", "etcd1");
        assertThat(roll.leader()).isNotEqualTo("etcd1");

        roll.host("etcd3").exec("systemctl stop etcd");
        run(
                roll,
                REFUSED,
                play(roll, "allow_outage: true", "etcd.start: {always: true, quorum_timeout: 1s}"),
                "-l",
                "etcd1");
    }
}
