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
 * Compares the data of all members, by the hash that each makes up to one revision. Where they do
 * not, that is a failure at once: it does not heal.
 *
 * @param findings what kept them from being compared, and passes
 * @param revision which every member has reached
 * @param keys how many keys there are
 */
public record DataComparison(List<ClusterProblem> findings, long revision, long keys) {
    /**
     * Asks for a hash of all that the member has. At a compacted revision members may answer with
     * the hash that they kept when they finished that compaction, and those started since then
     * cannot; this one is always made anew (server/storage/mvcc/hash.go, HashByRev, since 3.5.5).
     */
    private static final long NEWEST = 0;

    /** The time for which a compaction may keep the members from being compared. */
    private static final Duration COMPACTION = Duration.ofMinutes(1);

    /** A comparison that takes longer is one of much data. */
    private static final Duration LONG = Duration.ofSeconds(15);

    private static final int TRIES = 3;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    public DataComparison {
        findings = List.copyOf(findings);
    }

    /**
     * Compares the members before anybody relies on the data of one of them.
     *
     * @param deadline for each member's hash
     */
    public static void compare(
            HostAccess host,
            MemberAccessByHost connections,
            ClusterState cluster,
            Duration deadline)
            throws Failure, InterruptedException {
        host.reportProgress("comparing the data of the members");
        Poller.until(
                host,
                COMPACTION,
                PAUSE,
                "the data of the members cannot be compared",
                () -> at(host, connections, cluster, deadline).findings());
    }

    /**
     * Compares the voters: a learner tells no hash before it is promoted.
     *
     * @param deadline for each member's hash
     */
    static DataComparison at(
            HostAccess host,
            MemberAccessByHost connections,
            ClusterState cluster,
            Duration deadline)
            throws Failure, InterruptedException {
        for (int tries = 1; ; tries++) {
            long begin = System.nanoTime();
            DataComparison found = once(host, connections, cluster, deadline);
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            if (found.findings.isEmpty() || !isWorthAnother(took, tries)) {
                return found;
            }
            host.reportProgress(ClusterProblem.seen(found.findings) + ": comparing them again");
        }
    }

    /**
     * Whether members that could not be compared are compared again at once, whatever the time
     * limit of whoever asks: Kubernetes compacts every five minutes, and hashing some gigabytes
     * takes a good part of that; begun right after a compaction it ends before the next one. Pure.
     *
     * @param tries how many there were
     */
    static boolean isWorthAnother(Duration took, int tries) {
        return tries < TRIES && took.compareTo(LONG) > 0;
    }

    private static DataComparison once(
            HostAccess host,
            MemberAccessByHost connections,
            ClusterState cluster,
            Duration deadline)
            throws Failure, InterruptedException {
        List<HostAccess> all = leaderLast(cluster, cluster.voters(host.partitionHosts()));
        // Every member has this revision once it has answered a linearizable read.
        List<Long> revisions =
                Parallel.all(
                        all,
                        h -> {
                            try (EtcdClient rpc = MemberConnector.open(h, connections)) {
                                return rpc.linearizableRead(EtcdClient.CALL);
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
        // A member applies no write while it hashes its data, which takes seconds for some
        // gigabytes: so they do it one after the other, and the clients of the others go on.
        List<DataHash> hashes = new ArrayList<>();
        for (HostAccess member : all) {
            Optional<DataHash> hash = hash(member, connections, revision, deadline);
            if (revision != NEWEST && hash.filter(h -> h.compactRevision() < revision).isEmpty()) {
                return at(NEWEST, all, connections, cluster, deadline);
            } else if (hash.isEmpty()) {
                return new DataComparison(List.of(compacted(member.name())), revision, 0);
            }
            hashes.add(hash.get());
            Optional<ClusterProblem> passing =
                    incomparable(member.name(), hash.get(), hashes.getFirst(), revision == NEWEST);
            if (passing.isPresent()) {
                return new DataComparison(List.of(passing.get()), revision, 0);
            }
        }
        long hashed = revision == NEWEST ? hashes.getFirst().revision() : revision;
        List<String> names = all.stream().map(HostAccess::name).toList();
        none("the members do not hold the same data", differences(cluster, names, hashes, hashed));
        try (EtcdClient rpc = MemberConnector.open(all.getFirst(), connections)) {
            return new DataComparison(List.of(), hashed, rpc.countKeys());
        }
    }

    /** Empty where the revision has been compacted. */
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

    /** The reason why two hashes cannot be compared; pure. */
    static Optional<ClusterProblem> incomparable(
            String host, DataHash hash, DataHash first, boolean newest) {
        if (hash.compactRevision() != first.compactRevision()) {
            return Optional.of(compacted(host));
        }
        return newest && hash.revision() != first.revision()
                ? Optional.of(
                        new ClusterProblem(
                                host,
                                "its data was written while the members were compared",
                                "wait: they are compared again"))
                : Optional.empty();
    }

    /** The order in which members are asked for what keeps them from their clients. */
    private static List<HostAccess> leaderLast(ClusterState cluster, List<HostAccess> hosts) {
        Optional<String> leader = cluster.leader().map(MemberReport::host);
        return hosts.stream()
                .sorted(Comparator.comparing(h -> leader.filter(h.name()::equals).isPresent()))
                .toList();
    }

    private static ClusterProblem compacted(String host) {
        return new ClusterProblem(
                host,
                "it compacted its data while the members were compared",
                "wait: they are compared again");
    }

    /** Fails where writes that there were are gone; pure. */
    void holds(long before) throws Failure {
        none(
                "writes are lost",
                revision >= before
                        ? List.of()
                        : List.of(
                                new ClusterProblem(
                                        "the cluster",
                                        "its data is at revision "
                                                + revision
                                                + ", and was at "
                                                + before,
                                        "compare with the snapshot before going on")));
    }

    private static void none(String what, List<ClusterProblem> lasting) throws Failure {
        if (!lasting.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, what)
                    .why(ClusterProblem.seen(lasting))
                    .help(ClusterProblem.help(lasting));
        }
    }

    /** The hosts whose members hold other data than most of them; pure. */
    static List<ClusterProblem> differences(
            ClusterState cluster, List<String> hosts, List<DataHash> hashes, long revision) {
        List<Integer> data = hashes.stream().map(DataHash::hash).toList();
        int most =
                Collections.max(
                        data, Comparator.comparingInt(hash -> Collections.frequency(data, hash)));
        boolean majority = Collections.frequency(data, most) > data.size() / 2;
        List<ClusterProblem> found = new ArrayList<>();
        for (int i = 0; i < data.size(); i++) {
            if (data.get(i) != most) {
                found.add(
                        new ClusterProblem(
                                hosts.get(i),
                                "its data differs from that of "
                                        + hosts.get(data.indexOf(most))
                                        + " at revision "
                                        + revision,
                                majority
                                        ? ClusterHealthCheck.replace(cluster)
                                        : "find out which member is right, and replace the others"));
            }
        }
        return found;
    }
}
