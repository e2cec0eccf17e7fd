package dev.rappel.lab.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Matches the events of one watch with the acknowledged writes. Either may arrive first. An event without an
 * acknowledgement is no fault, because a write that has failed may have been applied. Thread-safe.
 */
final class WatchChecker {
    private static final int MAX_FAULTS = 100;

    /** Revisions are stored in blocks, because a restore can raise the revision by billions. */
    private static final int BLOCK_SIZE = 1 << 16;

    /** A write, as its acknowledgement or its event describes it. */
    record Write(long revision, String key, long sequence) {
        static final Comparator<Write> ORDER = Comparator.comparingLong(Write::revision)
                .thenComparing(Write::key)
                .thenComparingLong(Write::sequence);
    }

    private record CompactedRange(long first, long last) {
        boolean contains(long revision) {
            return revision >= first && revision <= last;
        }
    }

    private final int watch;

    /** The time of the acknowledgement of each write whose event has not arrived. */
    private final TreeMap<Write, Long> awaitingEvent = new TreeMap<>(Write.ORDER);

    private final Set<Write> awaitingAcknowledgement = new HashSet<>();
    private final Map<Long, BitSet> deliveredRevisions = new HashMap<>();
    private final List<CompactedRange> compactions = new ArrayList<>();
    private final List<WatchFault> faults = new ArrayList<>();
    private long faultCount;
    private long position;
    private long verified;
    private long creations;
    private long longestDelayNanos;

    /** @param startRevision a revision from before the first write */
    WatchChecker(int watch, long startRevision) {
        this.watch = watch;
        this.position = startRevision;
    }

    synchronized void acknowledged(Write write, long nanos) {
        if (awaitingAcknowledgement.remove(write)) {
            verified++;
        } else {
            awaitingEvent.put(write, nanos);
        }
    }

    synchronized void delivered(Write write, long nanos) {
        BitSet block = deliveredRevisions.computeIfAbsent(write.revision() / BLOCK_SIZE, _ -> new BitSet());
        int bit = (int) (write.revision() % BLOCK_SIZE);
        if (block.get(bit)) {
            addFault(WatchFault.Kind.DUPLICATE, write);
            return;
        }
        block.set(bit);
        if (write.revision() <= position) {
            addFault(WatchFault.Kind.OUT_OF_ORDER, write);
        }
        position = Math.max(position, write.revision());
        Long acknowledgedNanos = awaitingEvent.remove(write);
        if (acknowledgedNanos == null) {
            awaitingAcknowledgement.add(write);
        } else {
            verified++;
            longestDelayNanos = Math.max(longestDelayNanos, nanos - acknowledgedNanos);
        }
    }

    /** Records that a member has accepted the watch. */
    synchronized void created() {
        creations++;
    }

    /** Records that the watch was cancelled because the revisions before {@code compactRevision} are gone. */
    synchronized void compacted(long compactRevision) {
        compactions.add(new CompactedRange(position + 1, compactRevision - 1));
        position = Math.max(position, compactRevision - 1);
    }

    /** Returns the revision from which the watch resumes. */
    synchronized long nextRevision() {
        return position + 1;
    }

    /** Whether a write has been acknowledged that the watch has not reached. */
    synchronized boolean isBehind() {
        return !awaitingEvent.isEmpty() && awaitingEvent.lastKey().revision() > position;
    }

    synchronized WatchReport report() {
        List<WatchFault> listed = new ArrayList<>(faults);
        long missed = 0;
        long compacted = 0;
        long undelivered = 0;
        for (Write write : awaitingEvent.keySet()) {
            if (write.revision() > position) {
                undelivered++;
            } else if (compactions.stream().anyMatch(range -> range.contains(write.revision()))) {
                compacted++;
            } else {
                missed++;
                if (listed.size() < MAX_FAULTS) {
                    listed.add(fault(WatchFault.Kind.MISSED, write));
                }
            }
        }
        return new WatchReport(
                1,
                verified,
                Math.max(0, creations - 1),
                Duration.ofNanos(longestDelayNanos),
                faultCount + missed,
                listed,
                compactions.size(),
                compacted,
                undelivered);
    }

    private void addFault(WatchFault.Kind kind, Write write) {
        faultCount++;
        if (faults.size() < MAX_FAULTS) {
            faults.add(fault(kind, write));
        }
    }

    private WatchFault fault(WatchFault.Kind kind, Write write) {
        return new WatchFault(watch, kind, write.revision(), write.key());
    }
}
