package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which snapshots of a job a new one replaces.
 *
 * @param keep how many to keep, including the new one; 0 keeps all. It counts only those of the new one's cluster
 *     version, so that rerunning a downgrade cannot evict the snapshot taken before it
 * @param maxAge zero for no limit
 */
record SnapshotRetention(int keep, Duration maxAge) {
    /** By revision first, because the clock may have been set back. Ties occur on an idle cluster. */
    private static final Comparator<StoredSnapshot> NEWEST_FIRST = Comparator.comparingLong(StoredSnapshot::revision)
            .thenComparing(StoredSnapshot::time)
            .thenComparing(StoredSnapshot::file)
            .reversed();

    /**
     * Returns the snapshots to delete, oldest first. One with a higher revision than the new one is neither counted nor
     * deleted: the cluster has lost data since, and that snapshot may be the only copy.
     *
     * @param earlier the snapshots of the same job and cluster that were complete before the new one was started. Two
     *     concurrent runs therefore never delete each other's snapshots
     */
    List<StoredSnapshot> expired(List<StoredSnapshot> earlier, String clusterVersion, long revision, Instant now) {
        List<StoredSnapshot> expired = new ArrayList<>();
        int kept = 1;
        for (StoredSnapshot snapshot : earlier.stream()
                .filter(old -> old.revision() <= revision)
                .sorted(NEWEST_FIRST)
                .toList()) {
            boolean counts = keep > 0 && snapshot.clusterVersion().equals(clusterVersion);
            boolean tooOld = maxAge.isPositive() && snapshot.time().isBefore(now.minus(maxAge));
            if (tooOld || (counts && kept >= keep)) {
                expired.addFirst(snapshot);
            } else if (counts) {
                kept++;
            }
        }
        return expired;
    }

    /** Describes the limits for a plan; empty if there are none. */
    Optional<String> describe() {
        List<String> limits = new ArrayList<>();
        if (keep > 0) {
            limits.add("the newest " + keep + " of this version");
        }
        if (maxAge.isPositive()) {
            limits.add("none older than " + DurationText.print(maxAge));
        }
        return limits.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", limits));
    }
}
