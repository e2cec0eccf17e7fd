package dev.rappel.engine.run.guard;

import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks service interruptions within one batch. Records which hosts are waiting to interrupt a cluster member, and which
 * are allowed to. Thread-safe.
 */
public final class BatchInterruptions {

    private final Map<String, List<AffectedMember>> waiting = new HashMap<>();
    private final Set<String> admitted = new HashSet<>();
    private final TurnOrder turns;

    public BatchInterruptions(List<CommandTurns> clusters) {
        this.turns = new TurnOrder(clusters);
    }

    public TurnOrder turns() {
        return turns;
    }

    /** Returns true if the host may interrupt these members now. Otherwise, queues the host and returns false. */
    synchronized boolean requestTurn(String host, List<AffectedMember> members) {
        if (members.isEmpty() || admitted.contains(host)) {
            return true;
        }
        waiting.put(host, List.copyOf(members));
        return false;
    }

    /** The members that a queued host is about to interrupt. */
    public synchronized List<AffectedMember> requestedBy(String host) {
        return waiting.getOrDefault(host, List.of());
    }

    /** Allows these hosts to interrupt their members, and revokes that permission from all other hosts. */
    public synchronized void admit(List<String> hosts) {
        admitted.clear();
        admitted.addAll(hosts);
    }
}
