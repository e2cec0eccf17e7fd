package dev.rappel.e2e.etcd.runs;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs with their own state directories and inventories compete for one cluster. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class ReservationIT {
    private static final String RESTART =
            "[{hosts: etcd, become: true, tasks: [systemd: {name: etcd, state: restarted}]}]";

    /** The gate lets two runs reach the restart together. */
    private static final String GATED_RESTART = """
        - hosts: etcd
          become: true
          tasks:
            - shell: touch /run/at-gate; until [ -e /run/gate ]; do sleep 0.05; done; rm /run/gate /run/at-gate
            - systemd: {name: etcd, state: restarted}
        """;

    /** Stops the member, prints more than a pipe holds, and starts the member when the test allows it. */
    private static final String HOLD = """
        - hosts: etcd
          become: true
          tasks:
            - shell:
                cmd: |
                  set -e; systemctl stop etcd; touch /run/holding
                  until [ -e /run/go ]; do sleep 0.05; done
                  seq 100000; systemctl start etcd
                disrupts: etcd
        """;

    private static final String REBOOT = "[{hosts: etcd, become: true, tasks: [reboot: {}]}]";

    /** A unit that systemd stops before etcd, which serves meanwhile. */
    private static final String SLOW_UNIT = """
        printf '%%s\\n' [Unit] After=etcd.service PartOf=etcd.service [Service] 'ExecStart=/bin/sleep infinity' \\
            'ExecStop=/bin/sh -c "for i in $$(seq %d); do [ -e /run/go ] || sleep 1; done"' TimeoutStopSec=infinity \\
            >/run/systemd/system/slow.service
        systemctl daemon-reload; systemctl start slow
        """;

    private static final String ALARM = """
        curl -sf http://127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "1"}'
        """;

    private int runs;

    @Test
    void a_lease_and_host_claims_exclude_each_other_and_resume_takes_over_at_once(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW));
        List<String> hosts = roll.hosts();
        String revision = revision(roll);
        FaultedRun withLease = hold(roll.withInventoryOf(hosts.get(1)), hosts.get(1));
        Path directory = directory(roll);
        assertRefused(roll.withInventoryOf(hosts.get(2)), hosts.get(2));
        exec(roll, hosts.get(0), ALARM);
        assertRefused(roll.withInventoryOf(hosts.get(0), hosts.get(2)), hosts.get(2));

        withLease.kill();
        assertThat(withLease.end()).isNotZero();
        // A new run on the same host must not kill the command while the member is stopped.
        assertRefused(roll.withInventoryOf(hosts.get(1)), hosts.get(1));
        exec(roll, hosts.get(1), "rm /run/holding");
        assertThat(exec(roll, hosts.get(1), "pgrep -fc 'run/[h]olding'")).isEqualTo("1");

        Files.copy(roll.inventory(), directory.resolve("hosts.yml"), StandardCopyOption.REPLACE_EXISTING);
        FaultedRun resumed = start(directory, List.of("resume", "-y", "--accept", "repeated-command"));
        awaitFile(roll, hosts.get(1), "/run/holding");
        assertThat(resumed.events()).noneMatch(ReservationIT::isWaiting);
        FaultedRun waiting = start(roll, RESTART, hosts.get(2));

        assertThat(waiting.await(ReservationIT::isWaiting, 1)).isPresent();
        assertThat(roll.rappel("run", Path.of("etcd-health.yml"), "-l", hosts.get(0))
                        .err())
                .contains("another run is interrupting etcd on " + hosts.get(1))
                .doesNotContain("etcd_remove");
        assertThat(roll.cluster().etcdctl("alarm", "disarm").ok()).isTrue();
        exec(roll, hosts.get(1), "touch /run/go");

        assertThat(resumed.end()).as("%s", resumed.events()).isZero();
        assertThat(waiting.end()).as("%s", waiting.events()).isZero();
        assertThat(mostDownTogether(roll)).isEqualTo(1);
        assertThat(roll.cluster().etcdctl("lease", "list").out()).contains("found 0 leases");
        assertThat(revision(roll)).isEqualTo(revision);
    }

    @Test
    void a_stop_that_outlasts_its_deadline_keeps_the_cluster_reserved_until_the_printed_command_is_run(TestSite site)
            throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW));
        List<String> hosts = roll.hosts();
        exec(roll, hosts.get(1), SLOW_UNIT.formatted(600));
        String stop = "[{hosts: etcd, become: true, tasks: [systemd: {name: etcd, state: stopped, deadline: 2s}]}]";
        FaultedRun holder = start(roll, stop, hosts.get(1), "--no-rollback");
        assertThat(holder.end()).isNotZero();
        assertThat(holder.events().getLast().toString()).contains("stays reserved");

        FaultedRun waiting = start(roll, RESTART, hosts.get(2), "-e", "rappel_reservation_timeout=35s");

        assertThat(waiting.end()).isEqualTo(6);
        String help = waiting.events().getLast().path("failure").path("help").asString("");
        String release =
                Operator.remedy(help, "release the reservation:\\s+(.*)").group(1);
        assertThat(LocalCommand.of(List.of("sh", "-ec", release)).run().ok())
                .as(release)
                .isTrue();
        assertThat(start(roll, RESTART, hosts.get(2)).end()).isZero();
        exec(roll, hosts.get(1), "touch /run/go; systemctl stop slow etcd");
    }

    @Test
    void a_member_that_a_command_has_left_stopped_is_named_and_resume_repairs_it(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW));
        String late = HOLD.replace("disrupts: etcd", "disrupts: etcd\n        deadline: 15s");
        FaultedRun run = start(roll, late, "all");

        assertThat(run.end()).isEqualTo(3);
        assertThat(run.events().getLast().toString()).contains("has not been seen to serve again");
        for (String host : roll.hosts()) {
            exec(roll, host, "touch /run/go");
        }
        FaultedRun resumed = start(directory(roll), List.of("resume", "-y"));
        assertThat(resumed.end()).as("%s", resumed.events()).isZero();
        assertThat(mostDownTogether(roll)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void a_silent_runs_command_finishes_and_keeps_the_cluster_reserved(String signal, TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        List<String> hosts = roll.hosts();
        FaultedRun silent = hold(roll, hosts.get(1));
        FaultedRun waiting = start(roll, RESTART, hosts.get(2));

        silent.signal(signal);

        assertThat(waiting.await(event -> event.toString().contains("its command is still running"), 3))
                .isPresent();
        exec(roll, hosts.get(1), "touch /run/go");
        if (signal.equals("STOP")) {
            silent.signal("CONT");
        }
        assertThat(waiting.end()).as("%s", waiting.events()).isZero();
        assertThat(silent.end() == 0).isEqualTo(signal.equals("STOP"));
        assertThat(mostDownTogether(roll)).isEqualTo(1);
    }

    @Test
    void restarts_and_slow_reboots_exclude_each_other_with_and_without_a_login(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW));
        for (String step : List.of("user add root:pw", "user grant-role root root", "auth enable")) {
            assertThat(roll.cluster().etcdctl(step.split(" ")).ok()).isTrue();
        }
        LoadSpec load = roll.load("pairings/")
                .login(new EtcdLogin("root", "pw"))
                .threads(2, 0)
                .perSecond(10);
        try (LoadClient client = LoadClient.start(load)) {
            for (Logins logins : Seed.sample(1, Logins.ALL)) {
                assertRestartWaitsFor(roll, RESTART, 20, logins);
                // The reboot outlasts a lease.
                assertRestartWaitsFor(roll, REBOOT, 45, logins);
            }
            assertThat(client.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    /** Which of two competing runs log in to etcd. */
    private record Logins(boolean first, boolean second) {
        static final List<Logins> ALL = List.of(
                new Logins(true, true), new Logins(true, false), new Logins(false, true), new Logins(false, false));

        static String[] options(boolean logsIn) {
            return logsIn ? new String[] {"-e", "etcd_auth_user=root", "-e", "etcd_auth_password=pw"} : new String[0];
        }
    }

    private void assertRestartWaitsFor(TestRoll roll, String playbook, int secondsToStop, Logins logins)
            throws Exception {
        List<String> hosts = roll.hosts();
        exec(roll, hosts.get(1), SLOW_UNIT.formatted(secondsToStop));
        FaultedRun first = start(roll, playbook, hosts.get(1), Logins.options(logins.first()));
        assertThat(first.await(ReservationIT::isRestart, 1)).isPresent();
        FaultedRun second = start(roll, RESTART, hosts.get(2), Logins.options(logins.second()));

        assertThat(first.end()).as("%s", first.events()).isZero();
        assertThat(second.end()).as("%s", second.events()).isZero();
        assertThat(timeOf(second, ReservationIT::isRestart))
                .as("%s, %s", playbook, logins)
                .isAfter(timeOf(first, event -> FaultMoment.is(event, "member_returned")));
    }

    private static Instant timeOf(FaultedRun run, Predicate<JsonNode> kind) {
        return Instant.parse(run.events().stream()
                .filter(kind)
                .findFirst()
                .orElseThrow()
                .path("at")
                .asString(""));
    }

    @Test
    void twenty_pairs_of_restarts_under_load_never_overlap(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        try (LoadClient client =
                LoadClient.start(roll.load("pairs/").threads(2, 0).perSecond(20))) {
            for (int pair = 0; pair < 20; pair++) {
                List<String> hosts =
                        List.of(roll.hosts().get(pair % 3), roll.hosts().get((pair + 1) % 3));
                FaultedRun first = start(roll.withInventoryOf(hosts.get(0)), GATED_RESTART, hosts.get(0));
                FaultedRun second = start(roll.withInventoryOf(hosts.get(1)), GATED_RESTART, hosts.get(1));
                openGates(roll, hosts);
                boolean kills = pair % 7 == 3;
                if (kills) {
                    assertThat(first.await(ReservationIT::isRestart, 1)).isPresent();
                    first.kill();
                }
                assertThat(first.end() == 0).isEqualTo(!kills);
                assertThat(second.end()).as("%s", second.events()).isZero();
            }
            assertThat(client.stop().verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        }
        assertThat(mostDownTogether(roll)).isEqualTo(1);
    }

    private static TestRoll cluster(TestSite site, ClusterSpec spec) throws Exception {
        TestRoll roll = site.cluster(spec.style(ConfigStyle.ENV));
        for (String host : roll.hosts()) {
            exec(roll, host, "pkill -f 'run/[h]olding' || true");
            exec(roll, host, "rm -f /run/gate /run/at-gate /run/go /run/holding");
        }
        roll.lead(roll.hosts().getFirst());
        return roll;
    }

    private FaultedRun start(TestRoll roll, String playbook, String host, String... options) throws Exception {
        runs++;
        Path directory = Files.createDirectory(directory(roll));
        Files.writeString(directory.resolve("play.yml"), playbook);
        Files.copy(roll.inventory(), directory.resolve("hosts.yml"));
        List<String> arguments = new ArrayList<>(List.of("run", "-y", "play.yml", "-i", "hosts.yml", "-l", host));
        arguments.addAll(List.of(options));
        return start(directory, arguments);
    }

    /** Returns the directory of the latest run. */
    private Path directory(TestRoll roll) {
        return roll.directory().resolve("run-" + runs);
    }

    private static FaultedRun start(Path directory, List<String> arguments) throws Exception {
        FaultedRun run =
                FaultedRun.start(directory, directory.resolve("state"), directory.resolve("errors"), arguments);
        assertThat(run.await(event -> FaultMoment.is(event, "run_started"), 1))
                .as("%s%s", run.events(), Files.readString(directory.resolve("errors")))
                .isPresent();
        return run;
    }

    private FaultedRun hold(TestRoll roll, String host) throws Exception {
        exec(roll, host, "rm -f /run/holding");
        FaultedRun run = start(roll, HOLD, host);
        awaitFile(roll, host, "/run/holding");
        return run;
    }

    private void assertRefused(TestRoll roll, String host) throws Exception {
        String process = roll.processes().get(host);
        FaultedRun run = start(roll, RESTART, host, "-e", "rappel_reservation_timeout=1s");

        assertThat(run.end()).as("%s", run.events()).isEqualTo(6);
        assertThat(roll.processes().get(host)).isEqualTo(process);
    }

    private static void openGates(TestRoll roll, List<String> hosts) throws Exception {
        for (String host : hosts) {
            awaitFile(roll, host, "/run/at-gate");
        }
        var _ = Parallel.all(hosts, host -> roll.host(host).exec("touch /run/gate"));
    }

    private static void awaitFile(TestRoll roll, String host, String file) throws Exception {
        exec(roll, host, "timeout 60 sh -c 'until [ -e " + file + " ]; do sleep 0.05; done'");
    }

    private static boolean isWaiting(JsonNode event) {
        return event.toString().contains(" is reserved by ");
    }

    private static boolean isRestart(JsonNode event) {
        return FaultMoment.is(event, "act_started")
                && event.path("act").path("disrupts").asBoolean(false);
    }

    private static String revision(TestRoll roll) throws Exception {
        return Operator.remedy(
                        roll.cluster().etcdctl("get", "x", "-w", "fields").out(), "\"Revision\" : (\\d+)")
                .group(1);
    }

    /** Counts the members between systemd's "Stopping" and "Started". The hosts share a clock. */
    private static int mostDownTogether(TestRoll roll) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String host : roll.hosts()) {
            String since = "@" + (roll.made().getEpochSecond() + 1);
            lines.addAll(exec(roll, host, "journalctl -q -u etcd -t systemd -o short-unix --since " + since)
                    .lines()
                    .sorted()
                    .toList());
        }
        int down = 0;
        int most = 0;
        for (String line : lines.stream().sorted().toList()) {
            down += line.contains(": Stopping ") ? 1 : line.contains(": Started ") ? -1 : 0;
            most = Math.max(most, down);
        }
        return most;
    }
}
