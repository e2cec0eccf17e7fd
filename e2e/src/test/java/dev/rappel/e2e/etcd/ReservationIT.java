package dev.rappel.e2e.etcd;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rappel.engine.module.Parallel;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs with their own state directories and inventories compete for one cluster. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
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

    /** Restarts the member only when the test allows it, and keeps the cluster reserved until then. */
    private static final String HOLD = """
        - hosts: etcd
          become: true
          tasks:
            - shell:
                cmd: touch /run/holding; until [ -e /run/go ]; do sleep 0.05; done; systemctl restart etcd
                disrupts: etcd
        """;

    private static final String ALARM = """
        curl -sf http://127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "1"}'
        """;

    private int runs;

    @Test
    void a_lease_and_host_claims_exclude_each_other_and_a_dead_run_is_taken_over(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW));
        List<String> hosts = roll.hosts();
        String revision = revision(roll);
        FaultedRun withLease = hold(roll, hosts.get(1));
        assertRefused(roll.withInventoryOf(hosts.get(2)), hosts.get(2));
        exec(roll, hosts.get(0), ALARM);
        assertRefused(roll.withInventoryOf(hosts.get(0), hosts.get(2)), hosts.get(2));

        withLease.kill();
        assertThat(withLease.end()).isNotZero();
        FaultedRun withClaims = hold(roll.withInventoryOf(hosts.toArray(String[]::new)), hosts.get(1));
        assertThat(withClaims.events()).noneMatch(ReservationIT::isWaiting);
        FaultedRun waiting = start(roll.withInventoryOf(hosts.get(2)), RESTART, hosts.get(2));

        assertThat(waiting.await(ReservationIT::isWaiting, 1)).isPresent();
        assertThat(roll.cluster().etcdctl("alarm", "disarm").ok()).isTrue();
        exec(roll, hosts.get(1), "touch /run/go");

        assertThat(withClaims.end()).isZero();
        assertThat(waiting.end()).isZero();
        assertThat(mostDownTogether(roll)).isEqualTo(1);
        assertThat(roll.cluster().etcdctl("lease", "list").out()).contains("found 0 leases");
        assertThat(revision(roll)).isEqualTo(revision);
    }

    @Tag("slow")
    @Test
    void a_killed_runs_act_cannot_stop_its_member_after_the_reservation_has_expired(TestSite site) throws Exception {
        TestRoll roll = cluster(site, ClusterSpec.of(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        List<String> hosts = roll.hosts();
        FaultedRun killed = hold(roll.withInventoryOf(hosts.get(1)), hosts.get(1));
        FaultedRun waiting = start(roll.withInventoryOf(hosts.get(2)), RESTART, hosts.get(2));

        // A live run keeps its reservation for longer than one would last without renewal.
        assertThat(waiting.await(ReservationIT::isWaiting, 40)).isPresent();
        String process = roll.processes().get(hosts.get(1));

        killed.kill();

        assertThat(waiting.end()).isZero();
        assertThat(exec(roll, hosts.get(1), "touch /run/go; sleep 2; pgrep -fc 'run/[h]olding' || true"))
                .isEqualTo("0");
        assertThat(roll.processes().get(hosts.get(1))).isEqualTo(process);
    }

    @Tag("slow")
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
            exec(roll, host, "rm -f /run/gate /run/at-gate /run/go /run/holding");
        }
        roll.lead(roll.hosts().getFirst());
        return roll;
    }

    private FaultedRun start(TestRoll roll, String playbook, String host, String... options) throws Exception {
        Path directory = Files.createDirectory(roll.directory().resolve("run-" + ++runs));
        Files.writeString(directory.resolve("play.yml"), playbook);
        Files.copy(roll.inventory(), directory.resolve("hosts.yml"));
        List<String> arguments = new ArrayList<>(List.of("run", "-y", "play.yml", "-i", "hosts.yml", "-l", host));
        arguments.addAll(List.of(options));
        FaultedRun run =
                FaultedRun.start(directory, directory.resolve("state"), directory.resolve("errors"), arguments);
        assertThat(run.await(event -> FaultMoment.is(event, "task_started"), 1))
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
                && event.path("act").path("disrupts").asBoolean();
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
