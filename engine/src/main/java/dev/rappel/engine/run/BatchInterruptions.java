package dev.rappel.engine.run;

import dev.rappel.engine.plan.AffectedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks service interruptions within one batch. Records which hosts are waiting to interrupt a cluster member, which
 * are allowed to, and which have a member down. Thread-safe.
 */
final class BatchInterruptions {
    /**
     * A member that was interrupted and has not recovered yet.
     *
     * @param mustReturn whether the interruption was declared temporary
     */
    record Open(AffectedMember member, boolean mustReturn) {}

    private final Map<String, List<AffectedMember>> waiting = new HashMap<>();
    private final Set<String> admitted = new HashSet<>();
    private final Map<String, List<Open>> open = new HashMap<>();

    /** Returns true if the host may interrupt these members now. Otherwise, queues the host and returns false. */
    synchronized boolean requestTurn(String host, List<AffectedMember> members) {
        if (members.isEmpty() || admitted.contains(host)) {
            return true;
        }
        waiting.put(host, List.copyOf(members));
        return false;
    }

    /** The members that a queued host is about to interrupt. */
    synchronized List<AffectedMember> requestedBy(String host) {
        return waiting.getOrDefault(host, List.of());
    }

    /** Allows these hosts to interrupt their members, and revokes that permission from all other hosts. */
    synchronized void admit(List<String> hosts) {
        admitted.clear();
        admitted.addAll(hosts);
    }

    synchronized void open(String host, Open interruption) {
        open.computeIfAbsent(host, _ -> new ArrayList<>()).add(interruption);
    }

    synchronized void close(String host, Open interruption) {
        open.computeIfAbsent(host, _ -> new ArrayList<>()).remove(interruption);
    }

    /** Returns the members that this host's tasks took down and that have not recovered yet. */
    synchronized List<Open> openOn(String host) {
        return List.copyOf(open.getOrDefault(host, List.of()));
    }
}
