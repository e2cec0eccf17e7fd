package dev.rappel.lab.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * Chooses a writer's next key. Most writes use a new key, but every fifth write overwrites a recent key. Keys that
 * leave the window of recent keys are never written again.
 */
final class KeySchedule {
    /** The number of a writer's newest keys that may be overwritten. */
    static final int WINDOW = 32;

    private static final int OVERWRITE_INTERVAL = 5;

    private final String prefix;
    private final int maxKeys;
    private final RandomGenerator random;
    private final List<String> window = new ArrayList<>();
    private int fresh;
    private long step;

    KeySchedule(String prefix, int maxKeys, RandomGenerator random) {
        this.prefix = prefix;
        this.maxKeys = maxKeys;
        this.random = random;
    }

    /** A write: the key and a sequence number that increases with each write of this writer. */
    record Write(String key, long sequence) {}

    Write next() {
        step++;
        boolean overwrite = step % OVERWRITE_INTERVAL == 0 || fresh >= maxKeys;
        if (overwrite && !window.isEmpty()) {
            return new Write(window.get(random.nextInt(window.size())), step);
        }
        // If every key is retired, a new one is needed even beyond the limit.
        String key = prefix + String.format(Locale.ROOT, "%08d", fresh++);
        window.add(key);
        if (window.size() > WINDOW) {
            window.removeFirst();
        }
        return new Write(key, step);
    }

    /** Stops using a key because a write to it was not acknowledged. */
    void close(String key) {
        window.remove(key);
    }
}
