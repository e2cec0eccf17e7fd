package dev.rappel.lab.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Tracks the acknowledged writes of each key.
 *
 * <p>Each key has a single writer, which makes one attempt at a time with increasing sequence
 * numbers. An unacknowledged attempt may have been applied, may never be, or may be applied
 * <em>later</em>: a paused member can hold a proposal and submit it after the client has timed out.
 * A key with an unacknowledged attempt is therefore never written again, so its value must always
 * be either the last acknowledged one or that attempt. A value overwritten by an acknowledged write
 * must never reappear.
 */
final class AcknowledgedWrites {
    /** The number of most recent keys that half of all reads are directed to. */
    private static final int NEWEST = 64;

    private static final long NONE = -1;

    private static final class Entry {
        final String key;
        long acknowledged = NONE;
        long revision;
        long atNanos;
        long open = NONE;
        boolean closed;

        Entry(String key) {
            this.key = key;
        }
    }

    /**
     * An acknowledged write that must not be lost.
     *
     * @param sequence the sequence number of the last acknowledged value
     * @param open a later unacknowledged attempt, whose value is also acceptable
     * @param revision the revision in the acknowledgement
     * @param atNanos the time of the acknowledgement, on the run's clock
     */
    record Promise(String key, long sequence, Optional<Long> open, long revision, long atNanos) {
        /** Whether a value with this sequence number is acceptable. */
        boolean keptBy(long found) {
            return found == sequence || (open.isPresent() && found == open.get());
        }
    }

    private final Map<String, Entry> entries = new HashMap<>();
    private final List<Entry> acknowledged = new ArrayList<>();

    /** Records an attempt. Call this before sending the write. */
    synchronized void attempt(String key, long sequence) {
        Entry entry = entries.computeIfAbsent(key, Entry::new);
        if (entry.open != NONE) {
            throw new IllegalStateException(key + " has an unacknowledged attempt and must not be written again");
        }
        if (sequence <= entry.acknowledged) {
            throw new IllegalStateException(key + ": sequence numbers must increase");
        }
        entry.open = sequence;
    }

    /** Records that the pending attempt was acknowledged. */
    synchronized void acknowledge(String key, long revision, long atNanos) {
        Entry entry = open(key);
        if (entry.acknowledged == NONE) {
            acknowledged.add(entry);
        }
        entry.acknowledged = entry.open;
        entry.revision = revision;
        entry.atNanos = atNanos;
        entry.open = NONE;
    }

    /**
     * Records that the pending attempt failed or timed out. Its outcome is unknown, so the key is
     * retired.
     */
    synchronized void giveUp(String key) {
        open(key).closed = true;
    }

    private Entry open(String key) {
        Entry entry = entries.get(key);
        if (entry == null || entry.open == NONE || entry.closed) {
            throw new IllegalStateException(key + " has no pending attempt");
        }
        return entry;
    }

    /**
     * Picks a random acknowledged key and returns it with the oldest value that a read starting now may return.
     * Returns empty if no write has been acknowledged.
     */
    synchronized Optional<Promise> any(RandomGenerator random) {
        if (acknowledged.isEmpty()) {
            return Optional.empty();
        }
        int size = acknowledged.size();
        int first = random.nextBoolean() ? Math.max(0, size - NEWEST) : 0;
        return Optional.of(promise(acknowledged.get(random.nextInt(first, size))));
    }

    /**
     * Whether a read that just finished may return this sequence number. The value must be no older than {@code
     * before}, which was acknowledged when the read began, and no newer than the latest attempt.
     */
    synchronized boolean mayBeFound(Promise before, long found) {
        Entry entry = entries.get(before.key());
        return entry != null && found >= before.sequence() && found <= Math.max(entry.acknowledged, entry.open);
    }

    /** Returns every acknowledged key with its expected value, in etcd's key order. */
    synchronized List<Promise> promises() {
        return acknowledged.stream()
                .map(AcknowledgedWrites::promise)
                .sorted(Comparator.comparing(Promise::key))
                .toList();
    }

    private static Promise promise(Entry entry) {
        return new Promise(
                entry.key,
                entry.acknowledged,
                entry.open == NONE ? Optional.empty() : Optional.of(entry.open),
                entry.revision,
                entry.atNanos);
    }
}
