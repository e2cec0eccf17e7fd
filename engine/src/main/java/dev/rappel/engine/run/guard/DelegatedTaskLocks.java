package dev.rappel.engine.run.guard;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Prevents tasks that several hosts delegate to the same host from changing one resource
 * concurrently. Thread-safe.
 */
public final class DelegatedTaskLocks {
    private final Map<List<String>, Lock> locks = new ConcurrentHashMap<>();

    /** Returns the lock for the resource that an act changes on a host. */
    public Lock of(String on, Act act) {
        return locks.computeIfAbsent(List.of(on, act.place()), _ -> new ReentrantLock(true));
    }
}
