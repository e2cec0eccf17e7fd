package dev.rappel.e2e.etcd.maintenance;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applies and reverts each part of etcd-tune.yml on a running cluster. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class TuneIT {
    /** Prints the distinct I/O and CPU priorities of the member's threads. */
    private static final String PRIORITIES = """
        cd "/proc/$(systemctl show -P MainPID etcd)/task" || exit
        ionice -p * | sort -u
        cat */stat | cut -d ' ' -f 19 | sort -u
        """;

    private static TestSite site;
    private TestRoll roll;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("tune"), 3, HostOptions.standard());
    }

    @BeforeEach
    void cluster() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.FILE));
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @Test
    void timers_are_raised_and_lowered_in_two_passes_without_extra_elections() throws Exception {
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("tune/").perSecond(TestRoll.RATE))) {
            succeeds("run", timers(500, 2500));
            assertNoChanges(timers(500, 2500));
            succeeds("run", timers(100, 1000));
            report = clients.stop();
        }
        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        // One leadership transfer per pass.
        assertThat(report.leadership().changes()).isEqualTo(4);
        for (String host : roll.hosts()) {
            assertThat(on(
                            host,
                            "journalctl -u etcd -o cat | grep -o 'heartbeat-interval.*election-timeout[^,]*' |"
                                    + " tail -n 5"))
                    .isEqualTo("""
                        heartbeat-interval":"100ms","election-timeout":"1s"
                        heartbeat-interval":"100ms","election-timeout":"2.5s"
                        heartbeat-interval":"500ms","election-timeout":"2.5s"
                        heartbeat-interval":"100ms","election-timeout":"2.5s"
                        heartbeat-interval":"100ms","election-timeout":"1s"
                        """);
        }
    }

    private static String[] timers(int heartbeat, int election) {
        return new String[] {
            "-e", "tune=heartbeat", "-e", "etcd_heartbeat=" + heartbeat, "-e", "etcd_election=" + election
        };
    }

    @Test
    void priorities_are_applied_and_reverted_without_a_restart() throws Exception {
        String traces = "tc qdisc show dev eth0; find /etc/systemd/system | sort";
        String before = on("etcd1", traces);
        on("etcd1", "tc qdisc add dev eth0 root handle 7: tbf rate 1gbit burst 1mb latency 1ms");
        assertThat(tune("plan", "-e", "tune=traffic").out())
                .contains("another tool manages the queues of eth0: qdisc tbf 7: root");
        on("etcd1", "tc qdisc del dev eth0 root");

        Map<String, String> processes = roll.processes();
        succeeds("run", "-e", "tune=disk,traffic");
        try (LoadClient clients = LoadClient.start(roll.load("traffic/").perSecond(100))) {
            clients.stop();
        }
        for (String host : roll.hosts()) {
            // Each class, and the packets that it has sent.
            assertThat(on(host, "tc -s class show dev eth0 | awk '/^class/ { c = $3 } /Sent/ { print c, ($4 > 9) }'"))
                    .isEqualTo("2380:1 1\n2380:2 1\n");
            assertThat(on(host, PRIORITIES)).isEqualTo("best-effort: prio 0\n-10\n");
        }
        assertNoChanges("-e", "tune=disk,traffic");

        succeeds("run", "-e", "tune=disk,traffic", "-e", "{etcd_traffic: absent, etcd_priorities: {}}");
        assertThat(on("etcd1", traces)).isEqualTo(before);
        assertThat(on("etcd1", PRIORITIES)).isEqualTo("none: prio 0\n0\n");
        assertThat(roll.processes()).isEqualTo(processes);
    }

    @Test
    void a_slow_network_gets_longer_timers_and_a_slow_disk_does_not() throws Exception {
        HostFault network = new HostFault.SlowNetwork(Duration.ofMillis(60));
        for (String host : roll.hosts()) {
            HostFaults.inject(roll.host(host), network);
        }
        try (LoadClient clients = LoadClient.start(roll.load("slow/").perSecond(20))) {
            assertThat(succeeds("run", "-e", "tune=heartbeat"))
                    .containsPattern("the network is slow: a round trip takes 1[2-4][0-9] ms")
                    .contains("+ heartbeat-interval=150 (round trips between members take 100 to 150 ms)");
            LoadReport report = clients.stop();
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
            assertThat(report.leadership().changes()).isEqualTo(1);
        }
        assertNoChanges("-e", "tune=heartbeat");
        for (String host : roll.hosts()) {
            HostFaults.undo(roll.host(host), network);
        }

        HostFault disk = new HostFault.SlowDisk(50_000);
        HostFaults.inject(roll.host("etcd2"), disk);
        try (LoadClient clients = LoadClient.start(roll.load("slow/").perSecond(50))) {
            TimeUnit.SECONDS.sleep(15);
            clients.stop();
        }
        assertThat(succeeds("run", "-e", "tune=heartbeat", "-e", "etcd_heartbeat=150"))
                .contains("the disk of etcd2 is slow")
                .contains("longer timeouts do not fix a slow disk")
                .containsAnyOf("0 changed", "No changes.");
        HostFaults.undo(roll.host("etcd2"), disk);
    }

    @Test
    void options_with_which_a_member_would_not_restart_block_the_plan() throws Exception {
        Map<String, String> causes = Map.of(
                "listen-metrics-urls: 'http://0.0.0.0:22'", "port 22, where sshd is already listening",
                "listen-client-urls: 'http://127.0.0.1:2379'", "which it advertises",
                "wal-dir: /var/lib/etcd/other", "the member's WAL is in /var/lib/etcd/member/wal",
                "log-outputs: /var/log/missing/etcd.log", "/var/log/missing/etcd.log cannot be written",
                "quota-backend-bytes: 4096", "would reject writes with the new quota",
                "log-level: verbose", "the supported values are debug");
        for (Map.Entry<String, String> cause : causes.entrySet()) {
            // The timers are changed by an earlier task.
            LocalCommand.Result plan =
                    tune("plan", "-e", "etcd_heartbeat=150", "-e", "{etcd_options: {" + cause.getKey() + "}}");
            assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(REFUSED);
            assertThat(plan.out().replaceAll("\\s+", " ")).contains(cause.getValue());
        }
    }

    @Test
    void a_member_that_does_not_listen_at_its_peer_url_blocks_the_restart_of_others() throws Exception {
        roll.lead("etcd2");
        Operator.exec(roll, "etcd3", """
            member=$(etcdctl member list | grep ', etcd3,')
            etcdctl member update "${member%%,*}" --peer-urls="$(echo "$member" | grep -o 'http://[0-9.]*:2380')1"
            """);
        Path archive = site.release(TestSite.OLD).archive();

        for (LocalCommand.Result plan : List.of(
                tune("plan", "-e", "etcd_heartbeat=150"),
                roll.rappel(
                        "plan", Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml"), "-e", "etcd_restart_all=true"),
                roll.rappel(
                        "plan",
                        Command.PLAYBOOKS.resolve("etcd-upgrade-3.6-to-3.7.yml"),
                        "-e",
                        "etcd_archive=" + archive))) {
            assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(REFUSED);
            assertThat(plan.out().replaceAll("\\s+", " ")).contains("new peer connections fail");
        }
    }

    @Test
    void members_that_a_limit_leaves_out_are_not_taken_for_a_lost_quorum() throws Exception {
        LocalCommand.Result plan = tune("plan", "-l", "etcd1", "-e", "etcd_heartbeat=150");

        assertThat(plan.status()).as(plan.out() + plan.err()).isEqualTo(REFUSED);
        assertThat(plan.out()).contains("only 1 of its 3 voters").doesNotContain("no quorum");
    }

    private String on(String host, String script) throws Failure, InterruptedException {
        return roll.host(host).exec(script).out();
    }

    private void assertNoChanges(String... arguments) throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.add("--detailed-exitcode");
        succeeds("plan", all.toArray(String[]::new));
    }

    private String succeeds(String verb, String... arguments) throws Failure, InterruptedException {
        LocalCommand.Result done = tune(verb, arguments);
        assertThat(done.status()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    private LocalCommand.Result tune(String verb, String... arguments) throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(Arrays.asList(arguments));
        if (verb.equals("run")) {
            all.add("-y");
        }
        return roll.rappel(verb, Command.PLAYBOOKS.resolve("etcd-tune.yml"), all.toArray(String[]::new));
    }
}
