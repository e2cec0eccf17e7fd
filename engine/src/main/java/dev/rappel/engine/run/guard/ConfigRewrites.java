package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers what a run has seen of the clusters that rewrite their configuration files in a handover. A kill loses
 * nothing that is needed: a resumed run observes its edits again. Thread-safe.
 */
public final class ConfigRewrites {
    /**
     * A handover that the run has attempted.
     *
     * @param place the task whose guard check required it
     * @param lastChange the ID of the latest change before it
     */
    record Attempt(Interruption.Member leader, Place place, long lastChange) {}

    private record MemberInPlay(Interruption.Member member, int play) {}

    private record EditAfter(long edit, long program) {}

    private final List<Attempt> attempts = new ArrayList<>();
    private final Set<MemberInPlay> ready = new HashSet<>();
    private final Set<EditAfter> ruledOut = new HashSet<>();
    private final Map<AffectedMember.ClusterKey, AffectedMember> successors = new HashMap<>();

    synchronized void add(Attempt attempt) {
        attempts.add(attempt);
        successors.values().removeIf(former -> former.identity().mayShareClusterWith(attempt.leader()));
    }

    synchronized List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    /** Records that a member needs no handover before its host's changes in this play. */
    public synchronized void markReady(Interruption.Member member, int play) {
        ready.add(new MemberInPlay(member, play));
    }

    public synchronized boolean isReady(Interruption.Member member, int play) {
        return ready.contains(new MemberInPlay(member, play));
    }

    /** Records that a later program must not be taken for the reason why an edit is gone. */
    synchronized void ruleOut(Entry edit, Entry program) {
        ruledOut.add(new EditAfter(edit.id(), program.id()));
    }

    synchronized boolean isRuledOut(Entry edit, Entry program) {
        return ruledOut.contains(new EditAfter(edit.id(), program.id()));
    }

    synchronized void setSuccessor(AffectedMember leader) {
        successors.put(leader.cluster(), leader);
    }

    /** Returns who led a member's cluster after this run's latest handover, if that is known. */
    synchronized Optional<AffectedMember> successor(AffectedMember member) {
        return Optional.ofNullable(successors.get(member.cluster()));
    }
}
