package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.plan;
import static dev.rappel.e2e.etcd.Operator.remedy;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a plan predicts for the clients, what a run does to spare them, and what it reports. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
final class ClientImpactIT {
    private static final Path DOWN = Command.PLAYBOOKS.resolve(TestRoll.DOWN);

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    private static void write(TestRoll roll, int megabytes) throws Exception {
        exec(roll, "etcd1", """
            head -c 1000000 /dev/urandom >/tmp/value
            for n in $(seq %d); do etcdctl --command-timeout 1m put "large$n" </tmp/value >/dev/null; done
            """.formatted(megabytes));
    }

    private static long metric(TestRoll roll, String host, String name) throws Exception {
        return Long.parseLong(exec(roll, host, "curl -s http://127.0.0.1:2379/metrics | sed -n 's/^" + name + " //p'"));
    }

    private static long hashCount(TestRoll roll) throws Exception {
        return metric(roll, "etcd1", "etcd_mvcc_hash_rev_duration_seconds_count");
    }

    private static Path task(TestRoll roll, String hosts, String task) throws Exception {
        return roll.written("task.yml", "- {hosts: %s, become: true, tasks: [{%s}]}\n".formatted(hosts, task));
    }

    private static String tables(TestRoll roll, String host) throws Exception {
        return exec(roll, host, "/usr/sbin/nft list tables");
    }

    /** Runs the script in place of a host's nft. */
    private static AutoCloseable replaceNft(TestRoll roll, String host, String script) throws Exception {
        exec(
                roll,
                host,
                "cat >/usr/local/sbin/nft <<'END'\n#!/bin/sh\n" + script + "\nEND\nchmod +x /usr/local/sbin/nft");
        return () -> exec(roll, host, "rm -f /usr/local/sbin/nft /tmp/held /tmp/answered");
    }

    @Test
    void a_busy_cluster_with_a_long_wal_is_downgraded_without_a_failed_write() throws Exception {
        // The load must not reach the count by itself before the downgrade is enabled, even on a slow machine.
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).flag("snapshot-count", "8000"));
        write(roll, 70);
        roll.lead("etcd2");
        String output;
        LoadReport report;
        try (LoadClient clients = LoadClient.start(roll.load("load/").perSecond(50))) {
            assertThat(plan(roll, DOWN, "-e", "etcd_shorten_wal=false"))
                    .contains("above etcd_max_stall (1s)", "packets are held back")
                    .doesNotContain("raft snapshots");
            output = run(roll, 0, DOWN);
            report = clients.stop();
        }
        roll.assertAllOn(TestSite.NEW.toString());
        assertThat(report.verdict()).isEqualTo(LoadReport.Verdict.KEPT);
        assertThat(output)
                .contains(
                        "~ raft snapshots", "raft snapshots written on etcd1, etcd2, etcd3", "slowest answers: etcd1");

        assertThat(output).doesNotContain("clients were not held");
        // On an overloaded machine the kernel may end the hold first, and the run must then say so.
        assertThat(output)
                .containsPattern("clients held for \\d+ms(?!;).*failed writes: (at least )?0,|note: the (hold|log)");
        assertThat(tables(roll, "etcd1")).doesNotContain("rappel");
    }

    @Test
    @Tag("slow")
    void snapshots_that_take_too_long_stop_the_downgrade_only_if_a_limit_is_set() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        write(roll, 70);
        Path enable = task(roll, "etcd", "etcd.downgrade: {target: '3.6'}, run_once: true");
        String noTime = "etcd_raft_snapshot_timeout=1ms";
        String stopped = run(roll, ROLLED_BACK, enable, "-e", "etcd_max_stall=1s", "-e", noTime);
        assertThat(stopped).contains("the downgrade was not enabled").doesNotContain("stays: etcd1");
        roll.storageIs("3.7.0");

        assertThat(run(roll, 0, enable, "-e", noTime)).contains("note: enabling the downgrade may stall");
        roll.storageIs("3.6.0");

        run(roll, 0, task(roll, "etcd", "etcd.downgrade: {state: cancelled}, run_once: true"));
        write(roll, 70);
        String hazard = remedy(stopped, "--accept (etcd-long-stall)").group(1);
        enable = task(roll, "etcd", "etcd.downgrade: {target: '3.6'}, run_once: true");
        assertThat(run(roll, 0, enable, "-e", "etcd_max_stall=1s", "-e", noTime, "--accept", hazard))
                .contains("accepted with --accept");
    }

    @Test
    @Tag("slow")
    void a_database_that_its_host_keeps_evicting_is_compared_without_a_stall() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        write(roll, 100);
        Path compare = task(roll, "etcd", "etcd.compare: {}, run_once: true");
        // Four times what hashing takes from the cache, and far less than it takes from the disk.
        String limit = "etcd_max_stall=250ms";
        // The kernel drops no page that etcd has mapped, so process_madvise(pidfd_open(PID), MADV_PAGEOUT) comes first.
        exec(roll, "etcd2", """
            perl -e 'my ($start) = map { hex } `grep snap/db /proc/$ARGV[0]/maps` =~ /^([0-9a-f]+)/;
                my $range = pack("QQ", $start, 1 << 30);
                syscall(440, syscall(434, 0 + $ARGV[0], 0), $range, 1, 21, 0) > 0 or die $!' "$(systemctl show -P MainPID etcd)"
            systemd-run --collect -u evictor sh -c \\
                'while :; do dd if=/var/lib/etcd/member/snap/db iflag=nocache count=0 status=none; done'""");
        try {
            assertThat(run(roll, 0, compare, "-e", limit)).contains("identical data");
            assertThat(hashCount(roll)).isZero();
        } finally {
            exec(roll, "etcd2", "systemctl stop evictor");
        }

        assertThat(run(roll, 0, compare, "-e", limit)).contains("identical data");
        assertThat(hashCount(roll)).isOne();
    }

    @Test
    @Tag("slow")
    void the_plan_warns_only_while_writes_are_filling_the_quota() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("quota-backend-bytes", "60000000"));
        write(roll, 20);
        Path restart = task(roll, "etcd", "systemd: {name: etcd, state: restarted}");
        assertThat(plan(roll, restart)).contains("down for about").doesNotContain("reaches its quota");

        // The compactions keep the quota from really filling while the plan is made.
        exec(roll, "etcd1", """
            systemd-run --collect -u writer sh -c \\
                'while :; do etcdctl compact "$$(etcdctl put busy -w fields </tmp/value | sed -n "s/.Revision. : //p")"; done'""");
        try {
            assertThat(plan(roll, restart)).contains("the database reaches its quota in about 1 min");
        } finally {
            exec(roll, "etcd1", "systemctl stop writer");
        }
    }

    @Test
    @Tag("slow")
    void a_transfer_shows_no_member_as_down() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        Path transfer = roll.written("transfer.yml", """
            - hosts: etcd
              become: true
              tasks:
                - {etcd.availability: {every: 10ms}, run_once: true}
                - etcd.leader:
            """);
        for (int round = 0; round < 10; round++) {
            assertThat(run(roll, 0, transfer)).contains("election").doesNotContainPattern("etcd\\d down");
        }
    }

    @Test
    @Tag("slow")
    void writes_that_an_alarm_refuses_are_counted() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("quota-backend-bytes", "2500000"));
        write(roll, 1);
        Path overflow = task(
                roll,
                "etcd",
                "etcd.availability: {}, run_once: true}, {run_once: true, shell: "
                        + "'for n in 1 2 3; do /usr/local/bin/etcdctl put more </tmp/value || :; done'");
        assertThat(run(roll, 0, overflow)).containsPattern("failed writes: [1-3], by");
    }

    @Test
    @Tag("slow")
    void leadership_moves_only_to_the_named_hosts() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        assertThat(run(roll, REFUSED, task(roll, "etcd", "etcd.leader: {to: [etcd9]}")))
                .contains("etcd9 is no host of the play");
        assertThat(run(roll, REFUSED, task(roll, "etcd", "etcd.leader: {to: []}")))
                .contains("names no host");
        assertThat(run(roll, REFUSED, task(roll, "etcd2", "etcd.leader: {to: [etcd2]}")))
                .contains("the leader etcd1 is not in the play");
        assertThat(plan(roll, task(roll, "etcd", "etcd.leader: {}"), "-e", "{etcd_leader_hosts: [etdc2]}"))
                .contains("etcd_leader_hosts names none");

        assertThat(run(roll, 0, task(roll, "'etcd3,etcd'", "etcd.leader: {to: [etcd2]}, run_once: true")))
                .contains("leadership etcd1 → etcd2");
        exec(roll, "etcd3", "systemctl stop etcd");
        assertThat(run(roll, 0, task(roll, "etcd", "etcd.leader: {to: [etcd1]}")))
                .contains("leadership etcd2 → etcd1")
                .doesNotContain("cannot be held", "were not held");
        exec(roll, "etcd3", "systemctl start etcd");

        for (String to : List.of("etcd3", "etcd2")) {
            Path transfer = task(roll, "etcd", "etcd.leader: {to: [" + to + "]}");
            run(roll, 0, transfer);
            assertThat(roll.leader()).isEqualTo(to);
            assertThat(plan(roll, transfer)).doesNotContain("transfer to");
        }

        for (String preferred : List.of("etcd1", "etcd3")) {
            String leader = "when: \"inventory_hostname == '" + roll.leader() + "'\"";
            Path restart = task(roll, "etcd", "systemd: {name: etcd, state: restarted}, " + leader);
            run(roll, 0, restart, "-e", "{etcd_leader_hosts: [" + preferred + "]}");
            assertThat(roll.leader()).isEqualTo(preferred);
        }
    }

    @Test
    @Tag("slow")
    void the_next_reservation_removes_a_leftover_table_from_every_host() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        exec(roll, "etcd3", "/usr/sbin/nft 'add table inet rappel_hold_1; add table inet other'");
        try {
            run(roll, 0, task(roll, "etcd2", "systemd: {name: etcd, state: restarted}"));

            assertThat(tables(roll, "etcd3")).contains("other").doesNotContain("rappel");
        } finally {
            exec(roll, "etcd3", "/usr/sbin/nft delete table inet other");
        }
    }

    /** Has the member listen at the IPv6 loopback address too. */
    private static void listenOnIpv6(TestRoll roll, String host) throws Exception {
        exec(roll, host, """
            unshare -m sh -c 'mount -o remount,bind,rw /proc/sys && echo 0 >/proc/sys/net/ipv6/conf/lo/disable_ipv6'
            sed -i -E 's,(--listen-client-urls[= ]),\\1http://[::1]:2379\\,,' /etc/systemd/system/etcd.service
            systemctl daemon-reload && systemctl restart etcd
            etcdctl --endpoints 'http://[::1]:2379' --command-timeout 30s get key""");
    }

    @Test
    @Tag("slow")
    void ipv6_clients_are_held_by_a_set_that_older_nft_programs_can_read() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        listenOnIpv6(roll, "etcd2");
        roll.lead("etcd1");
        String probe = """
            /usr/sbin/nft "$@" || exit
            case $1 in create*)
              curl -gs -m 0.1 'http://[::1]:2379/version' >/dev/null || /usr/sbin/nft list ruleset >/tmp/held ;;
            esac""";

        try (AutoCloseable _ = replaceNft(roll, "etcd2", probe)) {
            run(roll, 0, task(roll, "etcd", "etcd.leader: {to: [etcd3]}"));
            assertThat(exec(roll, "etcd2", "cat /tmp/held")).contains("typeof tcp dport", "ip6 daddr ::1");
        }
        exec(roll, "etcd2", "etcdctl --endpoints 'http://[::1]:2379' put after transfer");
    }

    @Test
    @Tag("slow")
    void a_stopping_member_does_not_wait_for_its_watches() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        listenOnIpv6(roll, "etcd2");
        roll.lead("etcd1");
        exec(roll, "etcd2", """
            systemd-run --collect -u watch4 etcdctl --endpoints http://127.0.0.1:2379 watch key
            systemd-run --collect -u watch6 etcdctl --endpoints 'http://[::1]:2379' watch key
            until curl -s http://127.0.0.1:2379/metrics | grep -qx 'etcd_debugging_mvcc_watcher_total 2'; do sleep 0.1; done
            printf '#!/bin/sh\\n/usr/bin/ss "$@" | tee -a "/tmp/ss$1"\\n' >/usr/local/sbin/ss && chmod +x /usr/local/sbin/ss""");
        try {
            run(roll, 0, task(roll, "etcd", "etcd.start: {always: true}, when: \"inventory_hostname == 'etcd2'\""));

            // ss prints the connections that it has closed.
            assertThat(exec(roll, "etcd2", "cat /tmp/ss-tK")).contains("127.0.0.1:2379", "[::1]:2379");
            exec(
                    roll,
                    "etcd2",
                    "etcdctl put key later; until [ \"$(journalctl -u watch4 -u watch6 | grep -c later)\" = 2 ]; do sleep 0.2; done");
        } finally {
            exec(roll, "etcd2", "systemctl stop watch4 watch6; rm -f /usr/local/sbin/ss /tmp/ss-*");
        }
    }

    @Test
    @Tag("slow")
    void if_one_host_cannot_hold_all_are_released_and_the_leadership_still_moves() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        // The guard's own transfer, for a task that knows nothing of etcd.
        Path restart =
                task(roll, "etcd", "systemd: {name: etcd, state: restarted}, when: \"inventory_hostname == 'etcd1'\"");
        try (AutoCloseable _ = replaceNft(
                roll, "etcd3", "case $1 in create*) echo no sets >&2; exit 1 ;; esac; exec /usr/sbin/nft \"$@\"")) {
            assertThat(run(roll, 0, restart)).contains("clients were not held: nft failed on etcd3");
        }
        assertThat(roll.leader()).isNotEqualTo("etcd1");
        for (String host : roll.hosts()) {
            assertThat(tables(roll, host)).doesNotContain("rappel");
        }
        assertThat(run(roll, 0, task(roll, roll.leader(), "etcd.availability: {}}, {etcd.leader: {}")))
                .contains(
                        "clients cannot be held",
                        "the play must include etcd1",
                        "failed writes: at least 0",
                        "not measured throughout on etcd1");
    }

    @Test
    @Tag("slow")
    void the_kernel_ends_the_hold_of_a_run_that_is_killed() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        Path transfer = task(roll, "etcd", "etcd.leader: {}, when: \"inventory_hostname == 'etcd1'\"");
        // Once the hold has begun, this host's connection is cut, so nobody releases it.
        String cut = """
            /usr/sbin/nft "$@" || exit
            case $1 in create*)
              curl -s -m 0.15 http://127.0.0.1:2379/version >/dev/null || : >/tmp/held
              if curl -s -m 2 http://127.0.0.1:2379/version >/dev/null; then : >/tmp/answered; fi
              exec sleep 30 ;;
            esac""";
        try (AutoCloseable _ = replaceNft(roll, "etcd2", cut)) {
            FutureTask<LocalCommand.Result> run = roll.begin(transfer);
            roll.until(
                    run, () -> roll.host("etcd2").exec("test -e /tmp/answered").ok());
            ProcessHandle.current()
                    .descendants()
                    .filter(process -> process.info().commandLine().orElse("").contains(transfer.toString()))
                    .forEach(ProcessHandle::destroyForcibly);
            assertThat(run.get().status()).isNotZero();
            exec(roll, "etcd2", "test -e /tmp/held");
        }
        for (String host : roll.hosts()) {
            assertThat(tables(roll, host)).contains("rappel_hold");
            exec(roll, host, "etcdctl --endpoints http://127.0.0.1:2379 put after kill");
        }

        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(roll.leader()).isNotEqualTo("etcd1");
        assertThat(tables(roll, "etcd2")).doesNotContain("rappel");
    }

    @Test
    @Tag("slow")
    void the_kernel_ends_the_hold_of_a_host_whose_connection_is_cut() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW));
        roll.lead("etcd1");
        Path transfer = task(roll, "etcd", "etcd.leader: {}, when: \"inventory_hostname == 'etcd1'\"");
        // From the start of the hold, no SSH packet reaches this host for 8 s.
        String cut = """
          /usr/sbin/nft "$@" || exit
          case $1 in create*)
            /usr/sbin/nft 'table inet cut { chain c { type filter hook input priority 0; tcp dport 22 drop; }; }'
            curl -s -m 0.15 http://127.0.0.1:2379/version >/dev/null || : >/tmp/held
            if curl -s -m 1.8 http://127.0.0.1:2379/version >/dev/null; then : >/tmp/answered; fi
            systemd-run -q --on-active=8 --timer-property=AccuracySec=1ms /usr/sbin/nft delete table inet cut ;;
          esac""";

        try (AutoCloseable _ = replaceNft(roll, "etcd2", cut)) {
            assertThat(run(roll, 0, transfer)).contains("leadership etcd1 →", "note: ");
            exec(roll, "etcd2", "test -e /tmp/held && test -e /tmp/answered");
        }

        assertThat(roll.leader()).isNotEqualTo("etcd1");
        exec(roll, "etcd2", "etcdctl --endpoints http://127.0.0.1:2379 put after cut");
    }

    @Test
    @Tag("slow")
    void failed_writes_are_counted_across_restarts_and_a_resume_and_a_stalled_member_shows() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        roll.lead("etcd3");
        // While it is cut off from its peers, a member can neither commit a write nor answer a read.
        Path hook = roll.written("fail-a-write.yml", """
            - shell: |
                /usr/sbin/nft 'table inet cut { chain c { type filter hook output priority 0; meta skuid etcd oif != lo drop; }; }'
                /usr/local/bin/etcdctl --endpoints http://127.0.0.1:2379 --command-timeout 1500ms put lost write
                /usr/sbin/nft delete table inet cut
                until /usr/local/bin/etcdctl --endpoints http://127.0.0.1:2379 get lost; do sleep 0.2; done
              when: inventory_hostname == 'etcd1'
            """);
        String paused = run(roll, 11, DOWN, "--stop-after", "1", "-e", "etcd_before_member=" + hook);
        assertThat(paused)
                .contains("failed writes: 1, by", "(etcd1 1)")
                .containsPattern("slowest answers: etcd1 \\d[.\\d]* s");

        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(resumed.out()).contains("failed writes: 1, by", "1 of them before this resume");
        assertThat(run(roll, 0, Command.PLAYBOOKS.resolve(TestRoll.CANCEL))).contains("failed writes: 0, by");
    }
}
