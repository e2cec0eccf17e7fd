package dev.rappel.engine.run.guard;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Serializes the interruptions of hosts that must not be down at the same time. A guard's approval for one host is
 * valid only while no other host of the group is interrupted. Thread-safe.
 */
public final class DisruptionMutex {
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    private final Map<Object, Scope> parts = new HashMap<>();

    private static final class Scope {
        private final ReentrantLock lock = new ReentrantLock(true);
        private volatile String holder = "";
        private volatile String stuck = "";
    }

    /** The lock of a partition or cluster, held for one of its hosts. */
    public static final class Held implements AutoCloseable {
        private final Scope part;

        private Held(Scope part) {
            this.part = part;
        }

        /**
         * Records that the rollback of the host holding this lock has failed. No other host of the partition or
         * cluster may be rolled back afterwards.
         */
        public void markStuck() {
            part.stuck = part.holder;
        }

        /**
         * @throws Failure of kind STUCK if another host in this scope failed to roll back and may
         *     still be down
         */
        public void checkNoOtherHostStuck() throws Failure {
            if (!part.stuck.isEmpty() && !part.stuck.equals(part.holder)) {
                throw Failure.of(Failure.Kind.STUCK, part.holder + " was not rolled back")
                        .why(part.stuck + " could not be rolled back, and both hosts must not be down at the same time")
                        .help("recover " + part.stuck + " first, then check " + part.holder);
            }
        }

        @Override
        public void close() {
            part.lock.unlock();
        }
    }

    /**
     * Waits until no other host in the scope is being interrupted.
     *
     * @param scope the partition or cluster that the hosts share
     * @param host the host to interrupt
     * @param progress receives a progress message if the wait is long
     */
    public Held acquire(Object scope, String host, Consumer<String> progress) throws InterruptedException {
        Scope part;
        synchronized (parts) {
            part = parts.computeIfAbsent(scope, _ -> new Scope());
        }
        String reported = "";
        while (!part.lock.tryLock(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            String holder = part.holder;
            if (!holder.equals(reported)) {
                progress.accept("waiting for " + holder + ": only one of these hosts may be down at a time");
                reported = holder;
            }
        }
        part.holder = host;
        return new Held(part);
    }
}
