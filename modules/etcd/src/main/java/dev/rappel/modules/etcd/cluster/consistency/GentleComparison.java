package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.ComparisonWay;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries the {@link ComparisonWay}s that stall nothing. They only ever prove agreement: whatever else they find is left to
 * etcd's own hash, so no member is blamed on other evidence.
 */
final class GentleComparison {
    /** The time that a health check spends on its comparison. */
    private static final Duration QUICK_TIME = Duration.ofSeconds(2);

    private static final Duration COMPACTION_TIMEOUT = Duration.ofSeconds(10);

    private static final int QUICK_TRIES = 2;

    /** At a few hundred writes a second, some pair agrees in every second or third try. */
    private static final int TRIES = 6;

    private final HostAccess host;
    private final ClusterState cluster;
    private final Voters voters;
    private final ComparisonRequest request;
    private final long bytesPerKey;
    private final WholeHashes wholeHashes;
    private final Countdown countdown;
    private long revision;
    private boolean needsHashKv;
    private Optional<Failure> lastFailure = Optional.empty();

    GentleComparison(
            HostAccess host, ClusterState cluster, Voters voters, ComparisonRequest request, long bytesPerKey) {
        this.host = host;
        this.cluster = cluster;
        this.voters = voters;
        this.request = request;
        this.bytesPerKey = bytesPerKey;
        this.wholeHashes = new WholeHashes(voters);
        this.countdown = new Countdown(
                host, request.isQuick() ? QUICK_TIME : request.settings().timeout());
    }

    /**
     * Returns the agreement, or empty if etcd's own hash must decide.
     *
     * @throws Failure if no way has worked
     */
    Optional<DataComparison> run(List<ComparisonWay> ways) throws Failure, InterruptedException {
        revision = voters.commonRevision();
        for (ComparisonWay way : ways) {
            try {
                Optional<DataComparison> agreement = attempt(way);
                if (agreement.isPresent() || needsHashKv) {
                    return agreement;
                }
            } catch (Failure failure) {
                lastFailure = Optional.of(failure);
            }
        }
        throw lastFailure.orElseThrow();
    }

    private Optional<DataComparison> attempt(ComparisonWay way) throws Failure, InterruptedException {
        return switch (way) {
            case HASH_KV -> leaveToHashKv();
            case WHOLE_HASH -> byWholeHashes();
            case STORED_HASH -> byStoredHashes();
            case NEWER_VALUES -> byNewerValues();
            case KEYS ->
                inTime(pages(Long.MAX_VALUE)) == KeyPages.Outcome.DIFFERENT
                        ? leaveToHashKv()
                        : keys("values were not compared");
        };
    }

    private Optional<DataComparison> leaveToHashKv() {
        needsHashKv = true;
        return Optional.empty();
    }

    private Optional<DataComparison> byWholeHashes() throws Failure, InterruptedException {
        long minorVersions = voters.members().stream()
                .map(member -> MinorVersion.parse(member.status().version()))
                .distinct()
                .count();
        if (minorVersions > 1) {
            return Optional.empty(); // Their bookkeeping may differ.
        }
        host.reportProgress("comparing the hashes of the members' databases");
        wholeHashes.compare(request.isQuick() ? QUICK_TRIES : TRIES, countdown);
        if (wholeHashes.allAgree()) {
            return agreement(OptionalInt.of(wholeHashes.hash()), Coverage.ofValues(voters.members(), ""));
        }
        return wholeHashes.differedWhileIdle() ? leaveToHashKv() : Optional.empty();
    }

    private Optional<DataComparison> byStoredHashes() throws Failure, InterruptedException {
        // An alarm may be about damage that is newer than the stored hashes.
        Optional<StoredHashes> stored = cluster.alarms().isEmpty() ? StoredHashes.find(voters) : Optional.empty();
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        long compacted = stored.get().revision();
        KeyPages.Outcome newer = pages(compacted);
        if (newer == KeyPages.Outcome.DIFFERENT) {
            return leaveToHashKv();
        }
        Countdown compactionWait = request.isQuick() ? countdown : new Countdown(host, COMPACTION_TIMEOUT);
        // The hashes cost nothing, so they are compared even if the keys have used up the time.
        return switch (stored.get().compare(compactionWait, request.settings().timeout())) {
            case DIFFERENT -> leaveToHashKv();
            case UNAVAILABLE -> keys(describeNewerValues(inTime(newer), compacted));
            case EQUAL ->
                inTime(newer) == KeyPages.Outcome.EQUAL
                        ? agreement(
                                OptionalInt.empty(),
                                Coverage.ofValues(
                                        voters.members(),
                                        "values up to revision " + compacted
                                                + " by the hashes stored at that compaction"))
                        : keys("values were compared only up to revision " + compacted);
        };
    }

    private Optional<DataComparison> byNewerValues() throws Failure, InterruptedException {
        KeyPages.Outcome outcome = inTime(pages(request.since()));
        return outcome == KeyPages.Outcome.DIFFERENT
                ? leaveToHashKv()
                : keys(describeNewerValues(outcome, request.since()));
    }

    private static String describeNewerValues(KeyPages.Outcome outcome, long since) {
        return outcome == KeyPages.Outcome.EQUAL
                ? "of the values, those written since revision " + since + " were compared"
                : "values were not compared, because too many were written since revision " + since;
    }

    private KeyPages.Outcome pages(long valuesAfter) throws Failure, InterruptedException {
        host.reportProgress("comparing the members' keys");
        return new KeyPages(voters, bytesPerKey, valuesAfter).compare(revision, countdown);
    }

    private KeyPages.Outcome inTime(KeyPages.Outcome outcome) throws Failure {

        if (outcome == KeyPages.Outcome.OUT_OF_TIME) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "reading all keys takes longer than "
                                    + (request.isQuick() ? DurationText.print(QUICK_TIME) : "etcd_hash_timeout"))
                    .help("raise it, such as with -e etcd_hash_timeout=30m");
        }
        return outcome;
    }

    private Optional<DataComparison> keys(String values) {
        Set<MemberReport.Answered> confirmed = wholeHashes.confirmed();
        String others = hosts(voters.members().stream().filter(member -> !confirmed.contains(member)));
        String detail = confirmed.isEmpty() || others.isEmpty()
                ? values
                : "all values match on " + hosts(confirmed.stream()) + "; on " + others + ", " + values;
        return agreement(OptionalInt.empty(), new Coverage(Coverage.Level.KEYS, detail, Coverage.ids(confirmed)));
    }

    private static String hosts(Stream<MemberReport.Answered> members) {
        return members.map(MemberReport::host).sorted().collect(Collectors.joining(" and "));
    }

    private Optional<DataComparison> agreement(OptionalInt hash, Coverage coverage) {
        List<MemberReport.Answered> members = voters.members().stream()
                .sorted(Comparator.comparing(MemberReport::host))
                .toList();
        return Optional.of(new DataComparison(
                cluster, List.of(new DataComparison.Group(members, revision, hash)), List.of(), coverage));
    }
}
