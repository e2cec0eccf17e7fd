package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.DurationText;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which snapshots of a job a new one replaces.
 *
 * @param keep how many to keep, including the new one; 0 keeps all within {@code maxAge}, or all unless there
 *     are {@code periods}. It counts only those of the new one's cluster version, so that rerunning a downgrade cannot evict the snapshot taken before it
 * @param maxAge zero for no limit
 * @param periods for how many hours, days and weeks the last snapshot is kept besides, whatever its age
 */
record SnapshotRetention(int keep, Duration maxAge, Map<Period, Integer> periods) {
    /** By revision before time, because the clock may have been set back. Ties occur on an idle cluster. */
    private static final Comparator<StoredSnapshot> NEWEST_FIRST = Comparator.comparingInt(StoredSnapshot::generation)
            .thenComparingLong(StoredSnapshot::revision)
            .thenComparing(StoredSnapshot::time)
            .thenComparing(StoredSnapshot::file)
            .reversed();

    /** A period of the calendar in UTC. */
    enum Period {
        HOUR,
        DAY,
        WEEK;

        Instant start(Instant time) {
            return switch (this) {
                case HOUR -> time.truncatedTo(ChronoUnit.HOURS);
                case DAY -> time.truncatedTo(ChronoUnit.DAYS);
                case WEEK ->
                    DAY.start(time)
                            .atOffset(ZoneOffset.UTC)
                            .with(DayOfWeek.MONDAY)
                            .toInstant();
            };
        }
    }

    SnapshotRetention {
        Map<Period, Integer> used = new EnumMap<>(Period.class);
        used.putAll(periods);
        used.values().removeIf(count -> count == 0);
        periods = Collections.unmodifiableMap(used);
    }

    /**
     * Returns the snapshots to delete, oldest first. Those that may be the only copy of lost data are neither counted
     * nor deleted: any with a higher revision than the new one, and those of {@link #beforeDataLoss}.
     *
     * @param earlier the snapshots of the same cluster that were complete before the new one was started. Two
     *     concurrent runs therefore never delete each other's snapshots
     */
    List<StoredSnapshot> expired(List<StoredSnapshot> earlier, StoredSnapshot taken) {
        List<StoredSnapshot> preserved = beforeDataLoss(earlier, taken);
        List<StoredSnapshot> candidates = ofJob(earlier, taken)
                .filter(old -> old.revision() <= taken.revision() && !preserved.contains(old))
                .toList();
        Set<StoredSnapshot> periodic = lastOfEachPeriod(candidates, taken);
        List<StoredSnapshot> expired = new ArrayList<>();
        int kept = 1;
        for (StoredSnapshot snapshot : candidates) {
            boolean counts = (keep > 0 || (!periods.isEmpty() && maxAge.isZero()))
                    && snapshot.clusterVersion().equals(taken.clusterVersion());
            boolean tooOld =
                    maxAge.isPositive() && snapshot.time().isBefore(taken.time().minus(maxAge));
            if (!periodic.contains(snapshot) && (tooOld || (counts && kept >= keep))) {
                expired.add(snapshot);
            } else if (counts) {
                kept++;
            }
        }
        return expired.reversed();
    }

    /** Returns the job's snapshots from before a loss of data, newest first. */
    static List<StoredSnapshot> beforeDataLoss(List<StoredSnapshot> earlier, StoredSnapshot taken) {
        return ofJob(earlier, taken)
                .filter(old -> old.generation() != taken.generation())
                .toList();
    }

    /** Returns the snapshots of the new one's job, newest first. */
    static Stream<StoredSnapshot> ofJob(List<StoredSnapshot> earlier, StoredSnapshot taken) {
        return earlier.stream().filter(old -> old.job().equals(taken.job())).sorted(NEWEST_FIRST);
    }

    /** As in restic, only periods that have a snapshot count. */
    private Set<StoredSnapshot> lastOfEachPeriod(List<StoredSnapshot> newestFirst, StoredSnapshot taken) {
        Set<StoredSnapshot> last = new HashSet<>();
        periods.forEach((period, count) -> {
            Set<Instant> covered = new HashSet<>(Set.of(period.start(taken.time())));
            for (StoredSnapshot snapshot : newestFirst) {
                if (covered.size() < count && covered.add(period.start(snapshot.time()))) {
                    last.add(snapshot);
                }
            }
        });
        return last;
    }

    /** Describes the limits for a plan; empty if there are none. */
    Optional<String> describe() {
        List<String> limits = new ArrayList<>();
        if (keep > 0) {
            limits.add("the newest " + keep + " of this version");
        }
        if (maxAge.isPositive() && keep == 0) {
            limits.add("all of the last " + DurationText.print(maxAge));
        } else if (maxAge.isPositive()) {
            limits.add("none older than " + DurationText.print(maxAge) + (periods.isEmpty() ? "" : " otherwise"));
        }
        periods.forEach((period, count) -> limits.addFirst(
                "the last of each of " + QuantityText.count(count, period.name().toLowerCase(Locale.ROOT))));
        return limits.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", limits));
    }
}
