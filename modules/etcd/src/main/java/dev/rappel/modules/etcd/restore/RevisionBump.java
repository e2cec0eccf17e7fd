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
     * Returns the bump that raises the revision to the Unix time in microseconds, which grows faster than any revision
     * counter. The hosts' data cannot replace the clock: an earlier restore, on other hosts or with data that is since
     * lost, may have served higher revisions.
     *
     * <p>If a known revision is ahead of the clock, the bump is a multiple of {@link #STEP} that ends at least half a
     * step above it. That margin is not added otherwise, because the next restore's clock would fall short of it.
     *
     * @param current the highest revision of the members; empty if none is known
     */
    static long of(SnapshotSummary snapshot, OptionalLong current, Instant now) {
        long base = snapshot.backend().lastKeyRevision();
        long highest = Math.max(snapshot.revision(), current.orElse(0));
        long clock = ChronoUnit.MICROS.between(Instant.EPOCH, now);
        return clock > highest ? clock - base : STEP * (1 + (highest - base + STEP / 2) / STEP);
    }
}
