package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.run.state.RunLog;
import java.util.List;

/** The finished changes on a member's host, oldest first. */
record FinishedChanges(List<Entry> all) {
    static FinishedChanges on(String host, RunLog log) {
        return new FinishedChanges(log.changesOn(host).stream()
                .filter(change -> change.state() == Entry.State.DONE)
                .toList());
    }

    /** Returns those that no start has loaded, and that are not already due to be repeated. */
    List<Entry> unloadedBy(AffectedMember member) {
        long lastStart = lastStart(member);
        return all.stream()
                .filter(change -> change.id() > lastStart && !change.has(Entry.Mark.OUTDATED))
                .toList();
    }

    /** Returns the ID of the last one that has started the host's member, which is this one or a peer. */
    long lastStart(AffectedMember member) {
        return all.stream()
                .filter(change -> member.isStartedBy(change)
                        || change.interruptions().stream()
                                .map(Interruption::member)
                                .anyMatch(other -> other.service().equals(member.service())
                                        && other.unit().equals(member.member().unit())))
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
    }

    /** Whether a change's task has run again since. */
    boolean hasRepeated(Entry change) {
        return all.stream()
                .anyMatch(later -> later.id() > change.id() && later.place().isSameIteration(change.place()));
    }
}
