package dev.rappel.lab.load;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks leaders and server versions from etcd responses.
 *
 * <p>The term in a response is that of the member's last applied entry, so every observed term had
 * a leader. A member that lags or replays its log reports old terms, so terms from before the run
 * are ignored.
 */
final class LeaderWatch {
    private static final class Seen {
        final long nanos;
        long leader;

        Seen(long nanos) {
            this.nanos = nanos;
        }
    }

    private final TreeMap<Long, Seen> terms = new TreeMap<>();
    private final Map<String, List<String>> versions = new LinkedHashMap<>();
    private long first;

    /** Records the term from a response header. */
    synchronized void term(long term, long nanos) {
        if (term >= 1 && term >= first) {
            if (first == 0) {
                first = term;
            }
            terms.computeIfAbsent(term, _ -> new Seen(nanos));
        }
    }

    synchronized void status(String endpoint, EndpointStatus status, long nanos) {
        List<String> seen = versions.computeIfAbsent(endpoint, _ -> new ArrayList<>());
        if (seen.isEmpty() || !seen.getLast().equals(status.version())) {
            seen.add(status.version());
        }
        term(status.term(), nanos);
        Seen term = terms.get(status.term());
        // Keep the first leader reported for a term: a successor becomes known slightly before its
        // term does.
        if (term != null && term.leader == 0) {
            term.leader = status.leader();
        }
    }

    /** Marks the start of the run, discarding all but the highest term seen so far. */
    synchronized void begin() {
        if (!terms.isEmpty()) {
            first = terms.lastKey();
            terms.headMap(first).clear();
        }
    }

    synchronized int changes() {
        return Math.max(0, terms.size() - 1);
    }

    synchronized LeaderHistory leadership(RunClock clock) {
        return new LeaderHistory(terms.entrySet().stream()
                .map(e -> new LeaderHistory.Term(
                        e.getKey(),
                        Optional.of(e.getValue().leader).filter(id -> id != 0).map(EndpointStatus::hex),
                        clock.at(e.getValue().nanos)))
                .toList());
    }

    /** Returns the versions that each endpoint reported, in order. */
    synchronized Map<String, List<String>> versions() {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        versions.forEach((endpoint, seen) -> copy.put(endpoint, List.copyOf(seen)));
        return copy;
    }
}
