package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.database.KeyDigest;
import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.ClusterFacts;
import dev.rappel.modules.etcd.cluster.impact.HashCost;
import dev.rappel.modules.etcd.cluster.impact.MemberTuning;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares the voters without the stall of a {@link HashRound}, where that would exceed the limit.
 *
 * <p>It only ever proves agreement. Whatever else it finds is left to etcd's own hashes, so no member is blamed on the
 * evidence of Rappel's reading of a database.
 */
record GentleHashes(HostAccess host, MemberAccessByHost connections, ClusterState cluster, HashSettings settings) {
    private static final NoteKind STALLS = new NoteKind("etcd-hash-stalls");

    /** The rate of a shorter time says little. */
    private static final Duration MIN_SAMPLE_TIME = Duration.ofSeconds(20);

    private static final Duration SIZE_INTERVAL = Duration.ofSeconds(1);

    /**
     * @param agreement the voters, if they agree
     * @param note how they were compared, or why they must hash after all; empty if there is nothing to say
     * @param partial whether the latest revisions were left out
     */
    record Result(Optional<DataComparison.Group> agreement, String note, boolean partial) {
        static Result inconclusive(String note) {
            return new Result(Optional.empty(), note, false);
        }
    }

    private record Facts(MemberReport.Answered voter, MetricSamples metrics, HashCost cost, MemberTuning tuning) {}

    /** @param mayBePartial whether a comparison up to the last compaction will do if there is no space for copies */
    Result compare(List<MemberReport.Answered> voters, boolean mayBePartial) throws InterruptedException {
        if (HashCost.isNegligible(voters)) {
            return Result.inconclusive("");
        }
        try {
            List<Facts> facts = Parallel.all(voters, this::facts);
            List<HashCost> costs = facts.stream().map(Facts::cost).toList();
            Duration limit =
                    settings.impact().limit(facts.stream().map(Facts::tuning).toList());
            if (HashCost.isWithin(costs, limit)) {
                costs = withCacheMisses(facts);
            }
            if (HashCost.isWithin(costs, limit)) {
                return Result.inconclusive("");
            }
            String whyNoCopies = "a member is too close to its quota or a full disk to send a copy";
            if (HashCost.prefersCopies(costs, limit)) {
                try {
                    return byCopies(facts);
                } catch (Failure failure) {
                    whyNoCopies = failure.getMessage() + (failure.is(RpcReason.TIMEOUT) ? " (etcd_hash_timeout)" : "");
                    facts = Parallel.all(voters, this::facts); // the members may have compacted meanwhile
                }
            }
            // An alarm may be about damage that is newer than the stored hashes.
            Optional<Result> stored =
                    mayBePartial && cluster.alarms().isEmpty() ? byStoredHashes(voters, facts) : Optional.empty();
            return stored.isPresent() ? stored.get() : stalled(whyNoCopies);
        } catch (Failure failure) {
            return stalled(failure.getMessage());
        }
    }

    /** Only reading a database shows whether its host keeps it cached, so a plan cannot know this part of the cost. */
    private List<HashCost> withCacheMisses(List<Facts> facts) throws InterruptedException {
        List<HashCost> costs = new ArrayList<>();
        for (Facts each : facts) {
            host.reportProgress("reading the database of " + each.voter().host() + " into the page cache");
            costs.add(each.cost()
                    .withUncached(DatabasePrefetch.run(host, connections, each.voter(), settings.timeout())));
        }
        return costs;
    }

    private Result stalled(String why) {
        host.reportNote(STALLS.of("the members hash their data themselves, which stalls them: " + why));
        return Result.inconclusive("");
    }

    private Facts facts(MemberReport.Answered voter) throws Failure, InterruptedException {
        MetricSamples metrics = ClusterFacts.metrics(host, connections, cluster, voter);
        return new Facts(
                voter,
                metrics,
                ClusterFacts.hashCost(host, connections, voter, metrics),
                ClusterFacts.tuning(host, connections, voter));
    }

    private Result byCopies(List<Facts> facts) throws Failure, InterruptedException {
        List<MemberReport.Answered> voters = facts.stream().map(Facts::voter).toList();
        // One copy at a time is lighter. A compaction between two makes them differ, so the retry starts all at once.
        for (int concurrency : List.of(1, voters.size())) {
            long revision = commonRevision(voters);
            List<Long> digests = new Parallel(concurrency)
                    .map(
                            facts,
                            each -> digest(each.voter(), revision, each.cost().maxBytes()));
            if (Set.copyOf(digests).size() == 1) {
                return new Result(
                        group(voters, revision, Long.hashCode(digests.getFirst())), "compared by copies", false);
            }
        }
        return stalled("their copies differed");
    }

    /** Returns a revision that all voters have applied, and that includes every write acknowledged so far. */
    private long commonRevision(List<MemberReport.Answered> voters) throws Failure, InterruptedException {
        return Collections.min(Parallel.all(voters, voter -> {
            try (EtcdClient rpc = ClusterSurvey.connect(host, connections, cluster, voter)) {
                return rpc.linearizableRead(EtcdClient.CALL_TIMEOUT);
            }
        }));
    }

    private long digest(MemberReport.Answered voter, long revision, long maxBytes)
            throws Failure, InterruptedException {
        long size = voter.status().dbSize();
        host.reportProgress("hashing a copy of the data of " + voter.host() + " (" + QuantityText.size(size) + ")");
        KeyDigest digest = new KeyDigest(revision);
        Countdown countdown = new Countdown(host, settings.timeout());
        AtomicLong received = new AtomicLong();
        AtomicLong present = new AtomicLong(size);
        try (EtcdClient rpc = ClusterSurvey.connect(host, connections, cluster, voter);
                Parallel.Pending<Long> _ = Parallel.start(() -> watchSize(rpc, present))) {
            // A snapshot does not say who has sent it, but a load balancer keeps a connection to one member.
            HashRound.requireSameMember(voter, rpc.status().id());
            long _ = rpc.snapshot(
                    bytes -> {
                        if (present.get() > maxBytes) {
                            throw new IOException(
                                    "its database has used up half of the space below its quota meanwhile");
                        }
                        requireProgress(countdown, received.addAndGet(bytes.remaining()), size);
                        digest.write(bytes);
                    },
                    settings.timeout());
            return digest.finish();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "no copy of the data of " + voter.host())
                    .why(String.valueOf(e.getMessage()));
        }
    }

    /** Keeps the size of a member's database up to date, until it is interrupted. */
    private static Long watchSize(EtcdClient rpc, AtomicLong size) throws InterruptedException {
        while (true) {
            try {
                size.set(rpc.status().dbSize());
            } catch (Failure busy) {
                // The copy itself fails if the member is gone.
            }
            Thread.sleep(SIZE_INTERVAL);
        }
    }

    /** Gives up early on a slow link, since the member's database grows for as long as it sends. */
    private void requireProgress(Countdown countdown, long received, long size) throws IOException {
        Duration elapsed = countdown.elapsed();
        if (elapsed.compareTo(MIN_SAMPLE_TIME) > 0
                && (double) elapsed.toMillis() * size / received
                        > settings.timeout().toMillis()) {
            throw new IOException("sending it would take longer than etcd_hash_timeout");
        }
    }

    /**
     * Compares the hashes that the members have stored at their last compaction. A member keeps them in memory, and
     * computes one that it lacks, so they are requested only if each process has finished a compaction.
     */
    private Optional<Result> byStoredHashes(List<MemberReport.Answered> voters, List<Facts> facts)
            throws Failure, InterruptedException {
        Set<Long> compactions = new HashSet<>();
        for (int i = 0; i < voters.size(); i++) {
            MetricSamples metrics = facts.get(i).metrics();
            boolean storesHashes = VersionNumber.parse(voters.get(i).status().version())
                    .filter(EtcdVersions.STORES_COMPACTION_HASH::includes)
                    .isPresent();
            if (!storesHashes
                    || metrics.whole("etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count")
                                    .orElse(0)
                            == 0) {
                return Optional.empty();
            }
            compactions.add(DatabaseUsage.compactedRevision(metrics));
        }
        long compacted = Collections.min(compactions);
        if (compactions.size() > 1 || compacted <= 0) {
            return Optional.empty();
        }
        Set<List<Long>> hashes = new HashSet<>();
        for (MemberReport.Answered voter : voters) {
            try (EtcdClient rpc = ClusterSurvey.connect(host, connections, cluster, voter)) {
                DataHash hash = rpc.hash(compacted, settings.timeout());
                HashRound.requireSameMember(voter, hash.member());
                // A stored hash starts at the compaction before its own; one that was just computed does not.
                if (hash.compactRevision() >= compacted) {
                    return Optional.empty();
                }
                hashes.add(List.of((long) hash.hash(), hash.compactRevision()));
            }
        }
        if (hashes.size() > 1) {
            return Optional.empty();
        }
        long current = commonRevision(voters);
        String note = "compared by the hashes stored at the compaction to revision " + compacted
                + (current > compacted
                        ? "; revisions %d to %d were not compared".formatted(compacted + 1, current)
                        : "");
        return Optional.of(new Result(
                group(voters, current, hashes.iterator().next().getFirst().intValue()), note, true));
    }

    private static Optional<DataComparison.Group> group(List<MemberReport.Answered> voters, long revision, int hash) {
        return Optional.of(new DataComparison.Group(
                voters.stream().sorted(Comparator.comparing(MemberReport::host)).toList(),
                revision,
                OptionalInt.of(hash)));
    }
}
