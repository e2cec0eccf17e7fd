package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a member reads when a downgrade is enabled: its WAL, from the segment that holds its last raft snapshot. It
 * neither answers nor takes part in raft meanwhile (server/storage/storage.go, MinimalEtcdVersion). The same entry
 * forces a new snapshot, but the scan often wins that race.
 *
 * @param snapshotIndex the log index of that snapshot; 0 if there is none
 * @param bytes the size of those segments, of which the last is preallocated
 * @param entries how many entries follow the snapshot
 * @param retained what it reads before that
 */
public record WalScan(long snapshotIndex, long bytes, long entries, long snapshotCount, RetainedWal retained) {
    /** The costs are upper estimates: about twice those of one member, because a follower may start its scan only after the leader's. */
    private static final long NANOS_PER_BYTE = 10;

    private static final long NANOS_PER_ENTRY = 40_000;
    /** A smaller gain is within the error of the estimate, and not worth the load of appending. */
    private static final Duration MIN_GAIN = Duration.ofMillis(250);

    static final long SEGMENT_BYTES = 64_000_000;
    private static final long ENTRIES_PER_SEGMENT = 500_000;

    /** Decoding an empty entry takes as long as this many bytes of a large one, also if it precedes the snapshot. */
    private static final long EMPTY_ENTRY_BYTES = 500;

    private static final Pattern SNAPSHOT = Pattern.compile("[0-7][0-9a-f]{15}");
    private static final Pattern SEGMENT = Pattern.compile("(\\d{1,18}) [0-9a-f]{16}-([0-7][0-9a-f]{15})\\.wal");

    public WalScan(long snapshotIndex, long bytes, long entries, long snapshotCount) {
        this(snapshotIndex, bytes, entries, snapshotCount, RetainedWal.NONE);
    }

    public static WalScan read(Etcd etcd, MemberStatus status, MemberTuning tuning)
            throws Failure, InterruptedException {
        String listing = SafetyQuery.of(
                        "the WAL of etcd",
                        ScriptFactory.text(WalScan.class, "wal.sh"),
                        MemberConnector.dataDir(etcd),
                        MemberConnector.walDir(etcd))
                .output(etcd.host());
        return parse(listing, status, tuning);
    }

    static WalScan parse(String listing, MemberStatus status, MemberTuning tuning) {
        KeywordLines lines = KeywordLines.parse(listing);
        long snapshot = lines.all("snapshot").stream()
                .filter(SNAPSHOT.asMatchPredicate())
                .mapToLong(index -> Long.parseLong(index, 16))
                .max()
                .orElse(0);
        long bytes = 0;
        long full = 0;
        long last = 0;
        for (String line : lines.all("segment")) {
            Matcher segment = SEGMENT.matcher(line);
            if (segment.matches()) {
                // A segment is named after its first entry, so this one makes all earlier ones unnecessary.
                boolean startsBeforeSnapshot = Long.parseLong(segment.group(2), 16) <= snapshot;
                full += last;
                last = Long.parseLong(segment.group(1));
                bytes = (startsBeforeSnapshot ? 0 : bytes) + last;
            }
        }
        boolean readsAll = VersionNumber.parse(status.version())
                .filter(EtcdVersions.SCANS_WHOLE_WAL::includes)
                .isPresent();
        return new WalScan(
                snapshot,
                bytes,
                Math.max(0, status.raftApplied() - snapshot),
                tuning.snapshotCount(),
                readsAll ? new RetainedWal(full, tuning.maxWals()) : RetainedWal.NONE);
    }

    public Duration stall() {
        return replay().plus(retained.stall());
    }

    /** Returns the time for the entries since the snapshot, which a start reads too. */
    Duration replay() {
        return Duration.ofNanos(bytes * NANOS_PER_BYTE + entries * NANOS_PER_ENTRY);
    }

    /** Whether the scan exceeds the limit, and by more than the one segment that no snapshot can save. */
    public boolean needsSnapshot(Duration limit) {
        Duration avoidable = replay().minusNanos(SEGMENT_BYTES * NANOS_PER_BYTE);
        return stall().compareTo(limit) > 0 && avoidable.compareTo(MIN_GAIN) >= 0;
    }

    /** Whether the scan exceeds the limit, and etcd is about to delete some of its segments. */
    public boolean needsPurge(Duration limit) {
        return stall().compareTo(limit) > 0 && !afterPurge().equals(this);
    }

    public WalScan afterPurge() {
        return new WalScan(snapshotIndex, bytes, entries, snapshotCount, retained.afterPurge(bytes - SEGMENT_BYTES));
    }

    /** Whether the segments that etcd keeps for good take the scan beyond the limit. */
    public boolean retainsTooMuch(Duration limit) {
        Duration kept = retained.afterPurge(0).stall();
        return kept.compareTo(MIN_GAIN) >= 0
                && kept.plusNanos(SEGMENT_BYTES * NANOS_PER_BYTE).compareTo(limit) > 0;
    }

    /** Whether so many empty entries leave the member too far from its last snapshot. */
    public boolean needsSnapshotAfter(long count, Duration limit) {
        WalScan after = afterEmptyEntries(count);
        if (count < entriesUntilSnapshot()) {
            return after.needsSnapshot(limit);
        }
        return after.stall().compareTo(limit) > 0 && after.entries * NANOS_PER_ENTRY >= MIN_GAIN.toNanos();
    }

    /** Returns how many more entries make the member write a snapshot. */
    public long entriesUntilSnapshot() {
        return Math.max(1, snapshotCount + 1 - entries);
    }

    /** Returns the scan after so many entries that change nothing. */
    WalScan afterEmptyEntries(long count) {
        long beyond = count - entriesUntilSnapshot();
        if (beyond < 0) {
            return new WalScan(
                    snapshotIndex, bytes + count * EMPTY_ENTRY_BYTES, entries + count, snapshotCount, retained);
        }
        long remaining = beyond % (snapshotCount + 1);
        return new WalScan(
                        snapshotIndex + entries + count - remaining,
                        SEGMENT_BYTES + Math.min(count, ENTRIES_PER_SEGMENT) * EMPTY_ENTRY_BYTES,
                        remaining,
                        snapshotCount,
                        retained)
                .afterPurge();
    }

    /** Returns the longest scan on the way to so many more entries of this size. A snapshot ends the growth. */
    WalScan grownBy(long count, long entryBytes) {
        long added = Math.min(count, Math.max(0, snapshotCount - entries));
        return new WalScan(snapshotIndex, bytes + added * entryBytes, entries + added, snapshotCount, retained);
    }

    public static Duration longestStall(Collection<WalScan> members) {
        return members.stream()
                .map(WalScan::stall)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /**
     * Returns how many empty entries to append before a downgrade is enabled; 0 if the scans are short enough, or if no
     * number shortens the longest.
     *
     * <p>Each member counts from its own last snapshot. Entries that take one member to its snapshot therefore lengthen
     * the scan of another, and the best number may leave out a member whose scan is short.
     */
    public static long emptyEntriesNeeded(Collection<WalScan> members, Duration limit) {
        if (members.stream().noneMatch(scan -> scan.needsSnapshot(limit))) {
            return 0;
        }
        long best = 0;
        Duration shortest = longestStall(members);
        for (long count :
                members.stream().map(WalScan::entriesUntilSnapshot).sorted().toList()) {
            if (shortest.compareTo(limit) <= 0) {
                break;
            }
            Duration stall = longestStall(
                    members.stream().map(scan -> scan.afterEmptyEntries(count)).toList());
            if (stall.compareTo(shortest) < 0) {
                best = count;
                shortest = stall;
            }
        }
        return best;
    }
}
