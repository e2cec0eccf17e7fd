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
    private final Set<String> heldBack = new HashSet<>();
    private final Set<String> released = new HashSet<>();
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

    /** Keeps the host of these leaders behind the other hosts until it is released. */
    public synchronized void holdBack(String host, List<AffectedMember> leaders) {
        heldBack.add(host);
        waiting.put(host, List.copyOf(leaders));
    }

    public synchronized boolean isHeldBack(String host) {
        return heldBack.contains(host);
    }

    /** Lets these hosts hand over and continue. They are never held back again. */
    public synchronized void release(List<String> hosts) {
        hosts.forEach(heldBack::remove);
        released.addAll(hosts);
    }

    public synchronized boolean isReleased(String host) {
        return released.contains(host);
    }
}
