package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Chooses {@code --bump-revision}, so that no client sees a revision go backwards. */
final class RevisionBump {
    /** The bump in etcd's own example, for a snapshot up to a week old (op-guide/recovery). */
    static final long STEP = 1_000_000_000;

    /** Lua's cjson, which APISIX uses, writes numbers with 14 digits. A rounded revision makes a watch miss events. */
    static final long LUA_LIMIT = 100_000_000_000_000L;

    /** Outpaces a cluster that averages 20,000 revisions a second, and stays below {@link #LUA_LIMIT} until 2128. */
    private static final long MICROS_PER_REVISION = 50;

    private RevisionBump() {}

    /**
     * Returns the bump that raises the revision to the Unix time in units of 50 microseconds. The hosts' data cannot
     * replace the clock: an earlier restore, on other hosts or with data that is since lost, may have served higher
     * revisions. A cluster that is past {@link #LUA_LIMIT} got there by restores that counted single microseconds, and
     * must keep that unit for the same reason.
     *
     * <p>If a known revision is ahead of the clock, the bump is a multiple of {@link #STEP} that ends at least half a
     * step above it. That margin is not added otherwise, because the next restore's clock would fall short of it.
     *
     * @param highest the highest revision of the snapshot and the members
     */
    static long of(SnapshotSummary snapshot, long highest, Instant now) {
        long base = snapshot.backend().lastKeyRevision();
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, now);
        long clock = highest >= LUA_LIMIT ? micros : micros / MICROS_PER_REVISION;
        return clock > highest ? clock - base : STEP * (1 + (highest - base + STEP / 2) / STEP);
    }
}
