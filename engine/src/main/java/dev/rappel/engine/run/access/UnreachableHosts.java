package dev.rappel.engine.run.access;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks since when hosts have been unreachable, so that the reconnect timeout applies once. Thread-safe. */
final class UnreachableHosts {
    private final Map<String, Duration> since = new ConcurrentHashMap<>();

    /**
     * Returns when the host became unreachable or the first connection attempt began, by {@code TimeSource.monotonic}.
     *
     * @param now the time to record if there is none yet
     */
    Duration since(String host, Duration now) {
        return since.computeIfAbsent(host, _ -> now);
    }

    void markLost(String host, Duration now) {
        since.put(host, now);
    }

    void markReachable(String host) {
        since.remove(host);
    }
}
