package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DataCalls;
import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.TimeLimitHelp;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Has etcd hash the data of some voters at a common revision. A member applies no writes while it hashes, which
 * takes seconds for a few gigabytes, so they hash one at a time, leader last.
 *
 * @param timeout how long each member may take
 */
record HashRound(Etcd etcd, ClusterState cluster, Duration timeout) {
    /**
     * The revision number that requests a hash of all of a member's data, which etcd always recomputes. For the
     * revision of a compaction, a member may instead return the hash that it cached then, and a member that has
     * restarted since no longer has that hash (server/storage/mvcc/hash.go, HashByRev, since 3.5.5).
     */
    private static final long NEWEST = 0;

    /** How long to keep trying while compactions prevent the comparison. */
    private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Kubernetes compacts every five minutes, and hashing several gigabytes takes up much of that interval. A retry
     * that starts right after one compaction can finish before the next.
     */
    private static final int MIN_ATTEMPTS = 3;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    /** @param compacted the revision to which all hashed members are compacted; not positive if they never were */
    private record Attempt(DataComparison comparison, long compacted) {}

    /**
     * Hashes until the result is conclusive. If no key is left, the hash covers whatever a running compaction has not
     * removed yet (server/storage/mvcc/hash.go). So a difference counts only if it is still there once that has ended.
     *
     * @param waits whether a compaction is worth waiting for
     */
    DataComparison run(List<MemberReport.Answered> voters, boolean waits) throws InterruptedException {
        etcd.host().reportProgress("comparing the data of the members");
        Countdown countdown = new Countdown(etcd.host(), waits ? COMPACTION_TIMEOUT : Duration.ZERO);
        long settled = 0;
        for (int number = 1; number <= MIN_ATTEMPTS || !countdown.isOver(); number++) {
            Optional<Attempt> attempt = attempt(voters);
            if (attempt.isPresent()
                    && (!attempt.get().comparison().isDiverged()
                            || attempt.get().compacted() <= settled)) {
                return attempt.get().comparison();
            }
            etcd.host().pause(RETRY_INTERVAL);
            if (attempt.isEmpty()) {
                etcd.host().reportProgress("the data was compacted during the comparison: comparing it again");
            } else if (awaitCompactions(voters, countdown)) {
                settled = attempt.get().compacted();
            }
        }
        return new DataComparison(
                cluster,
                List.of(),
                List.of(new ClusterProblem(
                        "the cluster",
                        "the members are compacting their data",
                        "run again after the compaction has finished")));
    }

    private boolean awaitCompactions(List<MemberReport.Answered> members, Countdown countdown)
            throws InterruptedException {
        try (Voters voters = Voters.connect(etcd, cluster, members)) {
            return voters.awaitCompactions(countdown);
        } catch (Failure noMetrics) {
            return true; // Then only the repetition shows that the difference lasts.
        }
    }

    /** Returns empty if a compaction or a write has made the hashes incomparable. */
    private Optional<Attempt> attempt(List<MemberReport.Answered> voters) throws InterruptedException {
        List<ClusterProblem> obstacles = new ArrayList<>();
        SequencedMap<MemberReport.Answered, Long> revisions = new LinkedHashMap<>();
        Map<MemberReport.Answered, Failure> failures = new ConcurrentHashMap<>();
        List<Long> hashable = new Parallel(voters.size()).each(voters, voter -> {
            try (EtcdClient rpc = connect(voter)) {
                long current = rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
                return rpc.isCompacted(current - 1) ? NEWEST : current;
            } catch (Failure failure) {
                failures.put(voter, failure);
                return NEWEST;
            }
        });
        for (MemberReport.Answered voter : voters) {
            Optional.ofNullable(failures.get(voter))
                    .ifPresentOrElse(
                            failure -> obstacles.add(obstacle(voter, failure)),
                            () -> revisions.put(voter, hashable.get(voters.indexOf(voter))));
        }
        long revision = revisions.values().stream().min(Long::compare).orElse(NEWEST);
        SequencedMap<MemberReport.Answered, DataHash> hashes = new LinkedHashMap<>();
        for (MemberReport.Answered voter : leaderLast(revisions.keySet())) {
            try {
                hashes.put(voter, hash(voter, revision));
            } catch (Failure failure) {
                if (failure.is(EtcdError.COMPACTED)) {
                    return Optional.empty();
                }
                obstacles.add(obstacle(voter, TimeLimitHelp.of(failure, timeout, "etcd_hash_timeout")));
            }
            if (!areComparable(hashes.values(), revision)) {
                return Optional.empty();
            }
        }
        long compacted = hashes.isEmpty() ? 0 : hashes.firstEntry().getValue().compactRevision();
        return Optional.of(new Attempt(new DataComparison(cluster, groups(hashes, revision), obstacles), compacted));
    }

    private DataHash hash(MemberReport.Answered voter, long revision) throws Failure, InterruptedException {
        try (EtcdClient rpc = connect(voter)) {
            // Directly before the hash, because the host may evict the pages while another member hashes.
            long _ = DatabasePrefetch.run(etcd, voter, timeout);
            DataHash hash = rpc.hash(revision, timeout);
            DataCalls.requireSameMember(voter.status().id(), hash.member());
            return hash;
        }
    }

    private EtcdClient connect(MemberReport.Answered voter) throws Failure, InterruptedException {
        return ClusterSurvey.connect(etcd, cluster, voter);
    }

    private static ClusterProblem obstacle(MemberReport.Answered voter, Failure failure) {
        return new ClusterProblem(voter.host(), failure.getMessage(), failure.help());
    }

    private static List<MemberReport.Answered> leaderLast(Collection<MemberReport.Answered> voters) {
        return voters.stream()
                .sorted(Comparator.comparing(voter -> voter.status().isLeader()))
                .toList();
    }

    /** Whether the hashes cover the same range of revisions. */
    static boolean areComparable(Collection<DataHash> hashes, long requested) {
        return hashes.stream()
                        .map(hash -> List.of(hash.compactRevision(), hashedRevision(hash, requested)))
                        .distinct()
                        .count()
                <= 1;
    }

    /** Divides the members by their comparable hashes. */
    static List<DataComparison.Group> groups(SequencedMap<MemberReport.Answered, DataHash> hashes, long requested) {
        return hashes.entrySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.getValue().hash(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> new DataComparison.Group(
                        same.stream()
                                .map(Map.Entry::getKey)
                                .sorted(Comparator.comparing(MemberReport::host))
                                .toList(),
                        hashedRevision(same.getFirst().getValue(), requested),
                        OptionalInt.of(same.getFirst().getValue().hash())))
                .toList();
    }

    private static long hashedRevision(DataHash hash, long requested) {
        return requested == NEWEST ? hash.revision() : requested;
    }
}
