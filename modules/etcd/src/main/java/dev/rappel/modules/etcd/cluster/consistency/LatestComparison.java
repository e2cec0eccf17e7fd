package dev.rappel.modules.etcd.cluster.consistency;

import java.util.Optional;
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

    /** Returns the latest comparison if it is still valid, and otherwise a new one. */
    DataComparison get(Predicate<DataComparison> isValid, Source source) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (latest.filter(isValid).isEmpty()) {
                latest = Optional.of(source.compare());
            }
            return latest.orElseThrow();
        } finally {
            lock.unlock();
        }
    }
}
