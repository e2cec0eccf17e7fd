package dev.rappel.modules.etcd.member.passwords;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.EmptyEntries;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.List;

/**
 * The passwords that 3.5 has written into a cluster's raft log. A new member replays the whole log if its leader has
 * never written a raft snapshot, and otherwise receives the database. Any member may be that leader.
 *
 * <p>etcd has no request for a snapshot before 3.6, but writes one after {@code snapshot-count} entries. Appending
 * entries that change nothing gets there without a restart or an edit, and can be interrupted at any point.
 */
public record PasswordLog(Etcd etcd) {

    private static final int ENTRIES_PER_POLL = 5_000;

    public static boolean isAppliedBy34(ClusterState cluster) {
        return cluster.answered().stream()
                .anyMatch(member -> MinorVersion.parse(member.status().version())
                        .filter(EtcdVersions.PLAINTEXT_PASSWORD_LOG::includes)
                        .isPresent());
    }

    /** Whether a member with these directories would send such entries to a new member. */
    public static boolean isReplayed(HostAccess member, String dataDir, String walDir)
            throws Failure, InterruptedException {
        return !SafetyQuery.of(
                        "for passwords in etcd's log",
                        ScriptFactory.text(PasswordLog.class, "password-log.sh"),
                        dataDir,
                        walDir)
                .lines(member)
                .isEmpty();
    }

    /** Returns the hosts whose members need a raft snapshot before a member joins on 3.4. */
    public List<String> unsafeHosts(ClusterState cluster) throws Failure, InterruptedException {
        List<HostAccess> members = etcd.host().partitionHosts().stream()
                .filter(each -> cluster.on(each.name()).isPresent())
                .toList();
        List<HostAccess> unsafe = Parallel.all(
                        members,
                        each -> isReplayed(
                                        each,
                                        MemberConnector.dataDir(etcd.on(each)),
                                        MemberConnector.walDir(etcd.on(each)))
                                ? List.of(each)
                                : List.<HostAccess>of())
                .stream()
                .flatMap(List::stream)
                .toList();
        // The log may hold only users that have been deleted, or a value that looks like a hash.
        return unsafe.isEmpty()
                        || StoredAuth.on(etcd.on(unsafe.getFirst())).hashes().isEmpty()
                ? List.of()
                : unsafe.stream().map(HostAccess::name).toList();
    }

    /** Returns the act that {@link #truncate} performs. */
    public static Act act() {
        return Act.quiet(
                        Act.Kind.CHANGE,
                        "raft snapshots",
                        "one on each member, so that a new 3.4 member gets no empty passwords;")
                .withNote("appends up to snapshot-count empty log entries, by default 100,000; this can take minutes");
    }

    /** Makes every member write a raft snapshot. */
    public void truncate(Duration timeout) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(etcd.host(), timeout);
        Poller.until(
                etcd.host(),
                timeout,
                etcd.host()::expireObservations,
                "raft snapshots",
                "not every member has written a raft snapshot",
                () -> {
                    ClusterState cluster = etcd.survey();
                    List<String> unsafe = unsafeHosts(cluster);
                    if (!unsafe.isEmpty()) {
                        append(cluster, countdown);
                    }
                    return unsafe.stream()
                            .map(name -> new ClusterProblem(
                                    name,
                                    "at log entry "
                                            + cluster.on(name)
                                                    .orElseThrow()
                                                    .status()
                                                    .raftApplied() + ", of up to snapshot-count (by default 100,000)",
                                    "run again, which continues; or raise etcd_raft_snapshot_timeout"))
                            .toList();
                });
    }

    private void append(ClusterState cluster, Countdown countdown) throws Failure, InterruptedException {
        long committed = cluster.answered().stream()
                .mapToLong(member -> member.status().raftIndex())
                .max()
                .orElseThrow();
        try {
            long _ = new EmptyEntries(etcd, cluster).appendUntil(committed + ENTRIES_PER_POLL, countdown);
        } catch (Failure failure) {
            if (!failure.is(EmptyEntries.Reason.TOO_SLOW)) {
                throw failure;
            }
            // These entries count towards the next run's snapshot too. The poller reports how far the log has got.
        }
    }
}
