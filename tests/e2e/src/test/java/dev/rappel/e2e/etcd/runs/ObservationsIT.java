package dev.rappel.e2e.etcd.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sharing observations keeps the requests within their budgets, and hides nothing. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
final class ObservationsIT {

    /** A script that did not come with the one before it, or a call to a member. */
    private static final Pattern REQUEST =
            Pattern.compile("(HostConnection: \\S+|GrpcConnection: .*): \\d+ ms[,:] (.*)");

    /** Any script, and those that discover a member or list a host's members. */
    private static final Pattern SCRIPT = Pattern.compile("HostConnection: \\S+: \\+?\\d+ ms, status");

    private static final Pattern DISCOVERY =
            Pattern.compile("status \\d+: (Discovers the member|Lists the etcd members)");

    /** How many of these there are depends on the time: probes, renewals, and the polls of a member that starts. */
    private static final Pattern PERIODIC = Pattern.compile("answer a linearizable read|renew a lease");

    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    /** A series of status calls to one member counts once: it is polled for as long as it takes to restart. */
    private static long requests(Predicate<Instant> when) throws Exception {
        long count = 0;
        String previous = "";
        for (String line : new Command(roll.directory()).notes().debugLog()) {
            Matcher match = REQUEST.matcher(line);
            if (match.find()
                    && !PERIODIC.matcher(line).find()
                    && when.test(Instant.parse(line.substring(0, line.indexOf(' '))))) {
                String request = match.group(1) + " " + match.group(2);
                if (!request.equals(previous) || !request.endsWith("report its status")) {
                    count++;
                }
                previous = request;
            }
        }
        return count;
    }

    /** The fewest of any batch, because a slow machine lets some answers expire. */
    private static long requestsPerMember(int play) throws Exception {
        List<Long> counts = new ArrayList<>();
        for (List<Instant> span : new Command(roll.directory()).notes().batches(play)) {
            counts.add(requests(at -> !at.isBefore(span.getFirst()) && !at.isAfter(span.getLast())));
        }
        System.out.println("requests per member: " + counts);
        assertThat(counts).hasSize(3);
        return Collections.min(counts);
    }

    /** Like {@link #requestsPerMember}, for the lines of the debug log that match. */
    private static long perMember(int play, Pattern pattern) throws Exception {
        var notes = new Command(roll.directory()).notes();
        List<Instant> times = notes.debugLog().stream()
                .filter(pattern.asPredicate())
                .map(line -> Instant.parse(line.substring(0, line.indexOf(' '))))
                .toList();
        List<Long> counts = notes.batches(play).stream()
                .map(span -> times.stream()
                        .filter(at -> !at.isBefore(span.getFirst()) && !at.isAfter(span.getLast()))
                        .count())
                .toList();
        System.out.println(pattern + " per member: " + counts);
        return Collections.min(counts);
    }

    /** A slow machine lets some answers expire, so the fewest requests of three runs count. */
    private static void assertWithinBudget(long budget, Callable<Long> countedRun) throws Exception {
        long fewest = Long.MAX_VALUE;
        for (int run = 0; run < 3 && fewest > budget; run++) {
            fewest = Math.min(fewest, countedRun.call());
        }
        assertThat(fewest).isBetween(1L, budget);
    }

    @Test
    void a_health_check_keeps_its_budget() throws Exception {
        // This includes the comparison of the data, which asks each member for its hash.
        assertWithinBudget(35, () -> {
            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-health.yml"));
            return requests(_ -> true);
        });
    }

    @Test
    void a_guarded_restart_keeps_its_budget() throws Exception {
        Path restart = roll.written("restart.yml", """
                - hosts: etcd
                  become: true
                  strategy: {serial: 1}
                  tasks: [{systemd: {name: etcd, state: restarted}}]
                """);
        assertWithinBudget(48, () -> {
            Operator.run(roll, 0, restart);
            return requestsPerMember(0);
        });
    }

    @Test
    void the_downgrade_of_a_member_keeps_its_budget() throws Exception {
        assertThat(roll.run().status()).isZero();
        assertThat(requestsPerMember(1)).isBetween(1L, 53L);
        assertThat(perMember(1, SCRIPT)).isBetween(1L, 66L);
        assertThat(perMember(1, DISCOVERY)).isBetween(1L, 8L);
    }

    /**
     * Observes the cluster twice, and checks the second result. In between, something happens that none of the
     * run's connections takes part in.
     */
    private static void isNoticed(String module, ThrowingCallable event, String condition) throws Throwable {
        Path go = roll.directory().resolve("go");
        Files.deleteIfExists(go);
        Path waiting = roll.directory().resolve("waiting");
        Files.deleteIfExists(waiting);
        FutureTask<LocalCommand.Result> run =
                roll.begin(roll.written("between.yml", """
                - hosts: etcd
                  become: true
                  tasks:
                    - {%1$s, run_once: true, register: before}
                    - shell: "touch %2$s; until [ -e %3$s ]; do sleep 0.01; done"
                      delegate_to: localhost
                      become: false
                      run_once: true
                    - {%1$s, run_once: true, register: after}
                    - {assert: {that: "%4$s"}, run_once: true}
                """.formatted(module, waiting, go, condition)));
        roll.until(run, () -> Files.exists(waiting));
        event.call();
        Files.createFile(go);
        assertThat(run.get().status()).as(run.get().out() + run.get().err()).isZero();
    }

    @Test
    @Tag("slow")
    void a_member_that_stops_between_two_tasks_is_noticed() throws Throwable {
        try {
            isNoticed(
                    "etcd.member: {must_answer: false}",
                    () -> Operator.exec(roll, "etcd1", "systemctl stop etcd"),
                    "!etcd.answers");
        } finally {
            Operator.exec(roll, "etcd1", "systemctl start etcd");
        }
    }

    @Test
    @Tag("slow")
    void a_leader_that_moves_between_two_tasks_is_noticed() throws Throwable {
        roll.lead("etcd2");
        isNoticed("etcd.member: {}", () -> roll.lead("etcd1"), "etcd.is_leader");
    }

    @Test
    @Tag("slow")
    void a_unit_file_that_is_edited_between_two_tasks_is_noticed() throws Throwable {
        try {
            isNoticed(
                    "etcd.start: {read_only: true}",
                    () -> Operator.exec(roll, "etcd1", "echo '# edited' >> /etc/systemd/system/etcd.service"),
                    "before.fresh && !after.fresh");
        } finally {
            Operator.exec(roll, "etcd1", "systemctl daemon-reload; systemctl restart etcd");
        }
    }

    @Test
    @Tag("slow")
    void a_certificate_that_is_replaced_between_two_tasks_is_noticed() throws Throwable {
        try {
            isNoticed(
                    "etcd.certificates: {}",
                    () -> Operator.exec(
                            roll,
                            "etcd1",
                            "cd /etc/etcd/pki; cp -p server.pem kept; openssl req -x509 -key server-key.pem -subj /CN=brief -days 1 > server.pem"),
                    "before.ending == '' && after.ending != ''");
        } finally {
            Operator.exec(roll, "etcd1", "mv /etc/etcd/pki/kept /etc/etcd/pki/server.pem");
        }
    }
}
