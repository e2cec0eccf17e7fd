package dev.rappel.modules.etcd.cluster.impact;

import java.time.Duration;

/**
 * The full WAL segments that a member keeps. From 3.7.2, it reads them all before its {@link WalScan}, and no raft
 * snapshot shortens that. etcd purges the oldest only every 30 seconds.
 *
 * @param maxSegments how many segments it keeps, including the open one; 0 for all
 */
public record RetainedWal(long bytes, long maxSegments) {
    /** That of a version that does not read them. */
    public static final RetainedWal NONE = new RetainedWal(0, 1);

    /** This pass does not decode the entries, so it takes half as long as the other. */
    private static final long NANOS_PER_BYTE = 5;

    public Duration stall() {
        return Duration.ofNanos(bytes * NANOS_PER_BYTE);
    }

    /** @param needed the size of the full segments that follow the last raft snapshot, which no purge removes */
    RetainedWal afterPurge(long needed) {
        if (maxSegments == 0) {
            return this;
        }
        long kept = Math.max(needed, (maxSegments - 1) * WalScan.SEGMENT_BYTES);
        // A segment is a little larger than its nominal size.
        return bytes - kept < WalScan.SEGMENT_BYTES ? this : new RetainedWal(kept, maxSegments);
    }
}
