package dev.rappel.engine.run.guard;

import dev.rappel.engine.plan.observe.AffectedMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Serializes the interruptions of a run's hosts that must not be down at the same time. A guard's approval for one host
 * is valid only while no other host of the group is interrupted. Thread-safe.
 */
public final class DisruptionMutex {
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    private final Map<Object, Scope> scopes = new ConcurrentHashMap<>();

    private final Runnable beforeUnlock;

    /** @param beforeUnlock ends what the hosts that are waiting have observed meanwhile */
    public DisruptionMutex(Runnable beforeUnlock) {
        this.beforeUnlock = beforeUnlock;
    }

    private static final class Scope {
        private final ReentrantLock lock = new ReentrantLock(true);
        private volatile String holder = "";
    }

    /** @param progress receives a message if a wait is long */
    public Locks locks(Consumer<String> progress) {
        return new Locks(progress);
    }

    /** Locks that one thread holds together. They can be taken again after they were closed. */
    public final class Locks implements AutoCloseable {
        private final Consumer<String> progress;
        private final List<Scope> held = new ArrayList<>();

        private Locks(Consumer<String> progress) {
            this.progress = progress;
        }

        /** Waits until no other host is being interrupted in a partition or cluster. */
        public void lock(Object name, String host) throws InterruptedException {
            Scope scope = scopes.computeIfAbsent(name, _ -> new Scope());
            String reported = "";
            while (!scope.lock.tryLock(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (!scope.holder.equals(reported)) {
                    reported = scope.holder;
                    progress.accept("waiting for " + reported + ": only one of these hosts may be down at a time");
                }
            }
            scope.holder = host;
            held.add(scope);
        }

        boolean holdsClusters(List<AffectedMember> members) {
            return members.stream().allMatch(member -> held.contains(scopes.get(member.lockName())));
        }

        /** Locks in sorted order, to avoid deadlocks. */
        void lockClusters(List<AffectedMember> members) throws InterruptedException {
            for (AffectedMember member : members.stream()
                    .sorted(Comparator.comparing(AffectedMember::lockName))
                    .toList()) {
                lock(member.lockName(), member.host());
            }
        }

        Locks nested() {
            return new Locks(progress);
        }

        boolean isEmpty() {
            return held.isEmpty();
        }

        @Override
        public void close() {
            if (!held.isEmpty()) {
                beforeUnlock.run();
            }
            held.reversed().forEach(scope -> scope.lock.unlock());
            held.clear();
        }
    }
}
