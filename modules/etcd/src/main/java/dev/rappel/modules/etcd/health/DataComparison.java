package dev.rappel.modules.etcd.health;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterHealthCheck;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.rpc.DataHash;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdError;
import dev.rappel.modules.etcd.rpc.TimeLimitHelp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Compares the data of all members by their hashes at one revision. A mismatch fails immediately,
 * because it cannot resolve itself.
 *
 * @param findings transient problems that prevented the comparison
 * @param revision a revision that every member has reached
 * @param keys the number of keys
 */
public record DataComparison(List<ClusterProblem> findings, long revision, long keys) {
    /**
     * The revision number that requests a hash of all of a member's data, which etcd always recomputes. For a
     * compacted revision, a member may instead return the hash that it cached during the compaction, and a member
     * that has restarted since then no longer has that hash (server/storage/mvcc/hash.go, HashByRev, since 3.5.5).
     */
    private static final long NEWEST = 0;

    /** How long to keep retrying while compactions prevent the comparison. */
    private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(1);

    /** A comparison that takes longer than this indicates a large database. */
    private static final Duration SLOW_COMPARISON = Duration.ofSeconds(15);

    private static final int MAX_ATTEMPTS = 3;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    public DataComparison {
        findings = List.copyOf(findings);
    }

    /**
     * Verifies that all members hold the same data, before an operation relies on a single member's copy.
     *
     * @param deadline the timeout for each member's hash
     */
    public static void compare(HostAccess host, MemberAccessByHost connections, ClusterState cluster, Duration deadline)
            throws Failure, InterruptedException {
        host.reportProgress("comparing the data of the members");
        Poller.until(
                host,
                COMPACTION_TIMEOUT,
                POLL_INTERVAL,
                "the data of the members cannot be compared",
                () -> at(host, connections, cluster, deadline).findings());
    }

    /**
     * Compares the data of the voting members. Learners are skipped because they do not serve hash requests.
     *
     * @param deadline the timeout for each member's hash
     */
    static DataComparison at(HostAccess host, MemberAccessByHost connections, ClusterState cluster, Duration deadline)
            throws Failure, InterruptedException {
        for (int tries = 1; ; tries++) {
            long begin = System.nanoTime();
            DataComparison found = once(host, connections, cluster, deadline);
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            if (found.findings.isEmpty() || !shouldRetry(took, tries)) {
                return found;
            }
            host.reportProgress(ClusterProblem.seen(found.findings) + ": comparing them again");
        }
    }

    /**
     * Whether to retry an inconclusive comparison immediately, regardless of the caller's timeout. Kubernetes
     * compacts every five minutes, and hashing several gigabytes takes up much of that interval. A retry that starts
     * right after one compaction can finish before the next. Has no side effects.
     *
     * @param tries the number of attempts so far
     */
    static boolean shouldRetry(Duration took, int tries) {
        return tries < MAX_ATTEMPTS && took.compareTo(SLOW_COMPARISON) > 0;
    }

    private static DataComparison once(
            HostAccess host, MemberAccessByHost connections, ClusterState cluster, Duration deadline)
            throws Failure, InterruptedException {
        List<HostAccess> all = leaderLast(cluster, cluster.voters(host.partitionHosts()));
        // Every member has this revision once it has answered a linearizable read.
        List<Long> revisions = Parallel.all(all, h -> {
            try (EtcdClient rpc = MemberConnector.open(h, connections)) {
                return rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
            }
        });
        long revision = revisions.stream().mapToLong(Long::longValue).min().orElse(0);
        return at(revision, all, connections, cluster, deadline);
    }

    private static DataComparison at(
            long revision,
            List<HostAccess> all,
            MemberAccessByHost connections,
            ClusterState cluster,
            Duration deadline)
            throws Failure, InterruptedException {
        // A member applies no writes while hashing, which takes seconds for a few gigabytes. Hash one member at a
        // time, so that the others keep serving.
        List<DataHash> hashes = new ArrayList<>();
        for (HostAccess member : all) {
            long size = cluster.on(member.name()).orElseThrow().status().dbSize();
            DatabasePrefetch.run(member, connections, size, deadline);
            Optional<DataHash> hash = hash(member, connections, revision, deadline);
            if (revision != NEWEST
                    && hash.filter(h -> h.compactRevision() < revision).isEmpty()) {
                return at(NEWEST, all, connections, cluster, deadline);
            } else if (hash.isEmpty()) {
                return new DataComparison(List.of(compacted(member.name())), revision, 0);
            }
            hashes.add(hash.get());
            Optional<ClusterProblem> transientProblem =
                    incomparable(member.name(), hash.get(), hashes.getFirst(), revision == NEWEST);
            if (transientProblem.isPresent()) {
                return new DataComparison(List.of(transientProblem.get()), revision, 0);
            }
        }
        long hashed = revision == NEWEST ? hashes.getFirst().revision() : revision;
        List<String> names = all.stream().map(HostAccess::name).toList();
        failIfAny("the members do not hold the same data", differences(cluster, names, hashes, hashed));
        try (EtcdClient rpc = MemberConnector.open(all.getFirst(), connections)) {
            return new DataComparison(List.of(), hashed, rpc.countKeys());
        }
    }

    /** Returns the member's hash; empty if the revision has been compacted. */
    private static Optional<DataHash> hash(
            HostAccess member, MemberAccessByHost connections, long revision, Duration deadline)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(member, connections)) {
            return Optional.of(rpc.hash(revision, deadline));
        } catch (Failure e) {
            if (e.is(EtcdError.COMPACTED)) {
                return Optional.empty();
            }
            throw TimeLimitHelp.of(e, deadline, "etcd_hash_timeout");
        }
    }

    /** Returns the problem that prevents two hashes from being compared, if any. Has no side effects. */
    static Optional<ClusterProblem> incomparable(String host, DataHash hash, DataHash first, boolean newest) {
        if (hash.compactRevision() != first.compactRevision()) {
            return Optional.of(compacted(host));
        }
        return newest && hash.revision() != first.revision()
                ? Optional.of(new ClusterProblem(
                        host, "it received writes during the comparison", "wait for the comparison to be retried"))
                : Optional.empty();
    }

    /** Sorts the hosts so that the leader comes last, because hashing stalls a member's clients. */
    private static List<HostAccess> leaderLast(ClusterState cluster, List<HostAccess> hosts) {
        Optional<String> leader = cluster.leader().map(MemberReport::host);
        return hosts.stream()
                .sorted(Comparator.comparing(
                        h -> leader.filter(h.name()::equals).isPresent()))
                .toList();
    }

    private static ClusterProblem compacted(String host) {
        return new ClusterProblem(
                host, "it compacted its data during the comparison", "wait for the comparison to be retried");
    }

    /** Fails if the revision is lower than before, which means that writes were lost. */
    void checkNoWritesLost(long before) throws Failure {
        failIfAny(
                "writes are lost",
                revision >= before
                        ? List.of()
                        : List.of(new ClusterProblem(
                                "the cluster",
                                "its data is at revision " + revision + ", but was at " + before,
                                "compare with the snapshot before continuing")));
    }

    private static void failIfAny(String what, List<ClusterProblem> problems) throws Failure {
        if (!problems.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, what)
                    .why(ClusterProblem.seen(problems))
                    .help(ClusterProblem.help(problems));
        }
    }

    /** Returns a problem for each host whose hash differs from the most common one. Has no side effects. */
    static List<ClusterProblem> differences(
            ClusterState cluster, List<String> hosts, List<DataHash> hashes, long revision) {
        List<Integer> data = hashes.stream().map(DataHash::hash).toList();
        int commonest = Collections.max(data, Comparator.comparingInt(hash -> Collections.frequency(data, hash)));
        boolean majority = Collections.frequency(data, commonest) > data.size() / 2;
        List<ClusterProblem> found = new ArrayList<>();
        for (int i = 0; i < data.size(); i++) {
            if (data.get(i) != commonest) {
                found.add(new ClusterProblem(
                        hosts.get(i),
                        "its data differs from that of "
                                + hosts.get(data.indexOf(commonest))
                                + " at revision "
                                + revision,
                        majority
                                ? ClusterHealthCheck.replaceHelp(cluster, "ID")
                                : "determine which member has the correct data, and replace the members that differ"));
            }
        }
        return found;
    }
}
