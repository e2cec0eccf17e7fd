package dev.rappel.lab.load;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the time from each endpoint's first failed poll until its next answer. Thread-safe; times are nanoseconds. */
final class EndpointDowntime {
    private final Map<URI, Long> downSince = new HashMap<>();
    private final Map<URI, Duration> totals = new HashMap<>();

    synchronized void failed(URI endpoint, long asked) {
        downSince.putIfAbsent(endpoint, asked);
    }

    synchronized void answered(URI endpoint, long now) {
        Long since = downSince.remove(endpoint);
        if (since != null) {
            totals.merge(endpoint, Duration.ofNanos(now - since), Duration::plus);
        }
    }

    /** Returns and resets the totals. An outage that is in progress is split. */
    synchronized Map<URI, Duration> take(long now) {
        for (URI endpoint : List.copyOf(downSince.keySet())) {
            answered(endpoint, now);
            failed(endpoint, now);
        }
        Map<URI, Duration> taken = Map.copyOf(totals);
        totals.clear();
        return taken;
    }
}
