package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Caches objects that depend on the connection to a host and are expensive to create, such as
 * service clients. Entries may be evicted at any time and are then recreated. Thread-safe.
 */
public final class ConnectionCache implements AutoCloseable {
    /** Creates a missing entry. */
    @FunctionalInterface
    public interface Factory<T extends AutoCloseable> {
        T make() throws Failure, InterruptedException;
    }

    private record Entry(Object of, AutoCloseable resource) {}

    /** Holds the entry for one name. The lock is required to create the entry, but not to evict it. */
    private static final class Slot {
        private final ReentrantLock creationLock = new ReentrantLock();
        private final AtomicReference<@Nullable Entry> entry = new AtomicReference<>();
    }

    private final Map<Object, Slot> slots = new ConcurrentHashMap<>();

    /**
     * Returns the object cached under a name. If it is missing, was created from different inputs
     * or is no longer usable, the old one is closed and a new one is created.
     *
     * @param of the inputs from which the object is created, compared with {@code equals}
     * @param isUsable whether the object is still usable; called on every lookup, so it must not
     *     make a round trip
     */
    public <T extends AutoCloseable> T get(
            Object name, Object of, Class<T> type, Predicate<T> isUsable, Factory<T> factory)
            throws Failure, InterruptedException {
        Slot slot = slots.computeIfAbsent(name, _ -> new Slot());
        slot.creationLock.lockInterruptibly();
        try {
            Entry cached = slot.entry.get();
            if (cached != null && cached.of().equals(of)) {
                T resource = type.cast(cached.resource());
                if (isUsable.test(resource)) {
                    return resource;
                }
            }
            if (cached != null && slot.entry.compareAndSet(cached, null)) {
                closeQuietly(cached);
            }
            T made = factory.make();
            slot.entry.set(new Entry(of, made));
            return made;
        } finally {
            slot.creationLock.unlock();
        }
    }

    /** Returns the object cached under a name, whatever its inputs, without creating one. */
    public <T extends AutoCloseable> Optional<T> find(Object name, Class<T> type) {
        return Optional.ofNullable(slots.get(name))
                .flatMap(slot -> Optional.ofNullable(slot.entry.get()))
                .map(entry -> type.cast(entry.resource()));
    }

    /** Closes all entries. Later lookups create new ones. */
    @Override
    public void close() {
        release().run();
    }

    /**
     * Evicts all entries immediately. Does not wait for an entry that is being created, because its creation may need
     * a lock that the caller holds.
     *
     * @return an action that closes the evicted entries, which may be slow
     */
    public Runnable release() {
        List<Entry> evicted = new ArrayList<>();
        for (Slot slot : slots.values()) {
            Entry entry = slot.entry.getAndSet(null);
            if (entry != null) {
                evicted.add(entry);
            }
        }
        return () -> evicted.forEach(ConnectionCache::closeQuietly);
    }

    private static void closeQuietly(Entry entry) {
        try {
            entry.resource().close();
        } catch (Exception alreadyGone) {
            // It is released with the underlying connection anyway.
        }
    }
}
