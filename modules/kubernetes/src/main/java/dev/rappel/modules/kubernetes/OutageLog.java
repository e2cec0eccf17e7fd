package dev.rappel.modules.kubernetes;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Records when API servers were not ready. This class is thread-safe. Times count from the start of monitoring. */
final class OutageLog {
    private final SequencedMap<String, Duration> totals = new LinkedHashMap<>();
    private final Map<String, Duration> unreadySince = new HashMap<>();
    private int mostAtOnce;

    OutageLog(List<String> servers) {
        servers.forEach(server -> totals.put(server, Duration.ZERO));
    }

    synchronized void observe(String server, boolean unready, Duration now) {
        if (unready) {
            unreadySince.putIfAbsent(server, now);
            mostAtOnce = Math.max(mostAtOnce, unreadySince.size());
            return;
        }
        Duration since = unreadySince.remove(server);
        if (since != null) {
            totals.merge(server, now.minus(since), Duration::plus);
        }
    }

    /** Ends the outages that are still in progress. */
    synchronized void end(Duration now) {
        List.copyOf(unreadySince.keySet()).forEach(server -> observe(server, false, now));
    }

    synchronized int ready() {
        return totals.size() - unreadySince.size();
    }

    synchronized int mostAtOnce() {
        return mostAtOnce;
    }

    /** Returns each server's total time out of readiness. */
    synchronized SequencedMap<String, Duration> totals() {
        return new LinkedHashMap<>(totals);
    }
}
