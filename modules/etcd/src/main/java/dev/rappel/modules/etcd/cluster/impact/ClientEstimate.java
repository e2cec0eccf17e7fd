package dev.rappel.modules.etcd.cluster.impact;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Upper estimates of what clients notice during a plan. Performs no I/O.
 *
 * @param limit the longest acceptable stall
 * @param stalls the longest wait for an answer in each step that has one
 * @param unknown the steps for which facts are missing
 *
 * @param quotaReached how soon the clients' writes fill a member's quota, if that may happen during the run
 * @param duration how long the run may take
 */
public record ClientEstimate(
        Duration limit,
        Map<Cause, Duration> stalls,
        Set<Cause> unknown,
        List<Absence> absences,
        Optional<Duration> quotaReached,
        Duration duration) {
    /** From enabling a downgrade until the leader lowers the cluster version, which starts the scan. */
    private static final Duration ENABLING_TIME = Duration.ofSeconds(5);

    /** For the review of a plan and its run's checks, apart from the time for its backup. */
    private static final Duration PREPARATION_TIME = Duration.ofMinutes(1);

    /** A client's TCP retransmits after 200 ms, and again after 400 more; a slow one takes longer. */
    private static final Duration HOLD_STALL = Duration.ofMillis(900);

    /** For an idle member to stop, start and join its peers, and for its clients to find another one. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(4);

    /** The kubelet starts a pod 10 to 15 s after its predecessor has ended, or at its next listing, which is every 20 s. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(25);

    private static final Duration FAILOVER_STALL = Duration.ofMillis(300);
    private static final Duration LOAD_PER_GB = Duration.ofSeconds(3);

    /** A stopping member waits for open streams this long, plus two election timeouts (server/embed/etcd.go, Close). */
    private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(6);

    /** Unless its host closes their connections, after about this time. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

    /** A member serves before it has applied the entries that it has missed. */
    private static final Duration CATCH_UP_PER_ENTRY = Duration.ofNanos(120_000);

    /** For a database that holds too few revisions to tell. */
    private static final long TYPICAL_WRITE_BYTES = 4_000;

    private static final long MIN_REVISIONS = 1_000;

    /** To send one copy of a database to the control machine. */
    private static final Duration COPY_PER_GB = Duration.ofSeconds(15);

    /** To decode the history for a watch that is behind, with the store locked (server/storage/mvcc, syncWatchers). */
    private static final long WATCH_SYNC_NANOS_PER_BYTE = 7;

    /** Pages are not filled completely, and a full quota is an outage, so the note comes early. */
    private static final int QUOTA_MARGIN = 2;

    public ClientEstimate {
        stalls = Map.copyOf(stalls);
        unknown = Set.copyOf(unknown);
        absences = List.copyOf(absences);
    }

    /** What stalls a member. */
    public enum Cause {
        HASH,
        WAL_SCAN,
        HOLD,
        RESTART,
        /** A watch on a quiet key resumes on another member at the last revision that its client has seen. */
        QUIET_WATCH,
        /** A starting member's corruption check has its peers hash. */
        START_CHECK
    }

    /**
     * A member's restart.
     *
     * @param time until it serves again, if it can catch up from the log
     * @param needsDatabase whether it may miss more entries than the leader keeps, and then gets the whole database
     */
    public record Absence(String host, Duration time, boolean needsDatabase) {}

    public static ClientEstimate of(ClusterFacts facts, PlannedWork work, ImpactSettings settings) {
        Duration limit = settings.limit(
                facts.members().stream().map(ClusterFacts.Member::tuning).toList());
        List<HashCost> hashes =
                facts.members().stream().map(ClusterFacts.Member::hash).toList();
        Map<Cause, Duration> stalls = new EnumMap<>(Cause.class);
        Set<Cause> unknown = EnumSet.noneOf(Cause.class);

        ComparisonPurpose purpose = work.steps().contains(NoticeableStep.DECIDE_BY_HASH)
                ? ComparisonPurpose.DECISION
                : ComparisonPurpose.BEFORE_CHANGE;
        if (work.steps().contains(NoticeableStep.HASH)
                && ComparisonWay.choose(purpose, hashes, settings.negligibleStall())
                        .contains(ComparisonWay.HASH_KV)) {
            stalls.put(Cause.HASH, HashCost.longestStall(hashes));
        }
        long largest = facts.members().stream()
                .mapToLong(ClusterFacts.Member::databaseBytes)
                .max()
                .orElse(0);
        // A roll begins with a backup.
        Duration copying = perGigabyte(COPY_PER_GB, largest);
        if (work.steps().contains(NoticeableStep.ENABLE_DOWNGRADE)) {
            List<WalScan> scans = facts.members().stream()
                    .flatMap(member -> member.wal().stream())
                    .toList();
            if (scans.size() < facts.members().size()) {
                unknown.add(Cause.WAL_SCAN);
            }
            stalls.put(Cause.WAL_SCAN, walStall(facts, scans, settings, limit, PREPARATION_TIME.plus(copying)));
        }
        if (work.steps().contains(NoticeableStep.TRANSFER_LEADERSHIP)
                && settings.holdClients()
                && work.holdObstacle().isEmpty()) {
            stalls.put(Cause.HOLD, HOLD_STALL);
        }

        List<Absence> absences = new ArrayList<>();
        // Any member may lead by then.
        long kept = facts.members().stream()
                .mapToLong(member -> member.tuning().catchUpEntries())
                .min()
                .orElse(0);
        for (ClusterFacts.Member member : facts.members()) {
            if (!work.restarted().contains(member.host())) {
                continue;
            }
            Duration time = absence(facts, work, member);
            long missed = entriesIn(facts, time);
            absences.add(new Absence(member.host(), time, missed > kept));
            stalls.merge(
                    Cause.RESTART,
                    FAILOVER_STALL.plus(CATCH_UP_PER_ENTRY.multipliedBy(Math.min(missed, kept))),
                    ClientEstimate::max);
            if (member.tuning().checksPeersAtStart()) {
                stalls.put(Cause.START_CHECK, HashCost.longestStall(hashes));
            }
        }
        Duration run = absences.stream().map(Absence::time).reduce(copying, Duration::plus);
        if (facts.watchers() > 0 && facts.entriesPerSecond() > 0 && !absences.isEmpty()) {
            // The members do not say how far behind a watch already is, so this covers only the writes during the run.
            stalls.put(
                    Cause.QUIET_WATCH,
                    Duration.ofNanos(entriesIn(facts, run) * bytesPerWrite(facts) * WATCH_SYNC_NANOS_PER_BYTE));
        }
        long transfers = absences.stream().filter(Absence::needsDatabase).count();
        Duration longestRun = run.plus(PREPARATION_TIME)
                .plus(perGigabyte(COPY_PER_GB, largest).multipliedBy(transfers));
        return new ClientEstimate(limit, stalls, unknown, absences, quotaReached(facts, longestRun), longestRun);
    }

    private static Optional<Duration> quotaReached(ClusterFacts facts, Duration run) {
        long freeBytes = facts.members().stream()
                .mapToLong(member -> member.quotaBytes() - member.hash().bytesInUse())
                .min()
                .orElse(Long.MAX_VALUE);
        double writtenBytes = facts.putBytesPerSecond() * run.toSeconds();
        if (writtenBytes <= 0 || writtenBytes * QUOTA_MARGIN < freeBytes) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofSeconds((long) (Math.max(0, freeBytes) / facts.putBytesPerSecond())));
    }

    private static Duration walStall(
            ClusterFacts facts, List<WalScan> scans, ImpactSettings settings, Duration limit, Duration preparation) {
        long entryBytes = bytesPerWrite(facts);
        long appended = settings.shortenWal() ? WalScan.emptyEntriesNeeded(scans, limit) : 0;
        if (appended > 0) {
            long later = entriesIn(facts, ENABLING_TIME);
            return WalScan.longestStall(scans.stream()
                    .map(scan -> scan.afterEmptyEntries(appended).grownBy(later, entryBytes))
                    .toList());
        }
        long later = entriesIn(facts, preparation);
        Duration grown = WalScan.longestStall(
                scans.stream().map(scan -> scan.grownBy(later, entryBytes)).toList());
        if (settings.shortenWal() && grown.compareTo(limit) > 0) {
            // The run measures again, and shortens a scan that has outgrown the limit.
            return max(
                    limit,
                    WalScan.longestStall(scans.stream().map(WalScan::afterPurge).toList()));
        }
        return grown;
    }

    private static Duration absence(ClusterFacts facts, PlannedWork work, ClusterFacts.Member member) {
        Duration time = RESTART_TIME.plus(perGigabyte(LOAD_PER_GB, member.databaseBytes()));
        time = time.plus(member.wal().map(WalScan::replay).orElse(Duration.ZERO));
        // The unit may do more before etcd starts, and a slow disk shows there too.
        time = max(time, RESTART_TIME.plus(member.restart().lastStart()));
        if (member.isStaticPod()) {
            time = time.plus(KUBELET_DELAY);
        }
        // Streams follow their clients from member to member, so each may have some by its turn.
        if (facts.streams() > 0 && work.closesConnections() && member.restart().canCloseConnections()) {
            time = time.plus(DRAIN_TIME);
        } else if (facts.streams() > 0) {
            time = time.plus(STREAM_TIMEOUT)
                    .plus(member.tuning().electionTimeout().multipliedBy(2));
        }
        if (member.tuning().checksPeersAtStart()) {
            time = time.plus(member.hash().stall().multipliedBy(facts.members().size()));
        }
        return time;
    }

    /** Returns the step with the longest stall. */
    public Optional<Cause> worst() {
        return Arrays.stream(Cause.values()).filter(stalls::containsKey).max(Comparator.comparing(this::stall));
    }

    public Duration stall(Cause cause) {
        return stalls.getOrDefault(cause, Duration.ZERO);
    }

    private static long bytesPerWrite(ClusterFacts facts) {
        return facts.members().stream()
                .map(ClusterFacts.Member::hash)
                .filter(database -> database.revisions() >= MIN_REVISIONS)
                .mapToLong(HashCost::bytesPerRevision)
                .max()
                .orElse(TYPICAL_WRITE_BYTES);
    }

    private static long entriesIn(ClusterFacts facts, Duration time) {
        return (long) Math.ceil(facts.entriesPerSecond() * time.toMillis() / 1000);
    }

    private static Duration perGigabyte(Duration cost, long bytes) {
        return Duration.ofMillis(cost.toMillis() * bytes / 1_000_000_000);
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? b : a;
    }
}
