package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** A run's latest comparison of one cluster by hash. Tasks on several hosts wait for each other here. */
final class LatestComparison {
    @FunctionalInterface
    interface Source {
        DataComparison compare() throws InterruptedException;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private Optional<DataComparison> latest = Optional.empty();

    private ComparisonPurpose latestPurpose = ComparisonPurpose.HEALTH;

    /** Returns the latest comparison if it is still valid and has covered enough, and otherwise a new one. */
    DataComparison get(Predicate<DataComparison> isValid, ComparisonPurpose purpose, Source source)
            throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (latest.filter(isValid)
                    .filter(earlier -> suffices(earlier, purpose))
                    .isEmpty()) {
                latest = Optional.of(source.compare());
                latestPurpose = purpose;
            }
            return latest.orElseThrow();
        } finally {
            lock.unlock();
        }
    }

    private boolean suffices(DataComparison earlier, ComparisonPurpose purpose) {
        boolean isHashed =
                earlier.groups().stream().anyMatch(group -> group.hash().isPresent());
        return isHashed || purpose == latestPurpose || purpose == ComparisonPurpose.ROLLBACK;
    }

    Set<Long> confirmed() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            return latest.map(comparison -> comparison.coverage().confirmed()).orElse(Set.of());
        } finally {
            lock.unlock();
        }
    }
}
