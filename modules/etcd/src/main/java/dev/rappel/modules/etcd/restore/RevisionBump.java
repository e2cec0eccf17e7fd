package dev.rappel.modules.etcd.restore;

import dev.rappel.modules.etcd.snapshot.SnapshotSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;

/** Chooses {@code --bump-revision}, so that no client sees a revision go backwards. */
final class RevisionBump {
    /** The bump in etcd's own example, for a snapshot up to a week old (op-guide/recovery). */
    static final long STEP = 1_000_000_000;

    private RevisionBump() {}

    /**
     * Returns a multiple of {@link #STEP} that raises the revision at least half a step above the highest known
     * revision. The rounding keeps the result stable while the cluster accepts writes.
     *
     * <p>If no member has data left, an earlier restore may have raised the revision by any amount. The revision then
     * continues at the Unix time in microseconds, which grows faster than any revision counter.
     *
     * @param current the highest revision of the members; empty if none is known
     */
    static long of(SnapshotSummary snapshot, OptionalLong current, Instant now) {
        long base = snapshot.backend().lastKeyRevision();
        long gap = Math.max(snapshot.revision(), current.orElse(0)) - base;
        long bump = STEP * (1 + (gap + STEP / 2) / STEP);
        return current.isPresent() ? bump : Math.max(bump, ChronoUnit.MICROS.between(Instant.EPOCH, now) - base);
    }
}
