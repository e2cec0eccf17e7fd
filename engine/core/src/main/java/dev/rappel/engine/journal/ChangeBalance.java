package dev.rappel.engine.journal;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.ClientImpact;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/** Divides the acts in a ledger into those that were reverted and those that stay. */
final class ChangeBalance {
    private ChangeBalance() {}

    /**
     * @param entries as they are before the ledger is settled, which forgets the reverted ones
     * @param kept the subjects that each host's rollback has left in place
     * @param revertedAboveKept the IDs of the entries that were reverted although their subject was kept
     */
    static EndState of(
            List<EndState.Service> services,
            List<Entry> entries,
            Map<String, List<String>> kept,
            Set<Long> revertedAboveKept) {
        SequencedSet<EndState.Work> reverted = new LinkedHashSet<>();
        SequencedSet<EndState.Work> remaining = new LinkedHashSet<>();
        Set<EndState.Work> interruptions = new HashSet<>();
        for (Entry entry : Entry.withoutRetriedCommands(entries)) {
            if (entry.onlyRead() || entry.isFailedCheck() || entry.has(Entry.Mark.HOOKS_CLOSED)) {
                continue;
            }
            List<String> subjects = revertedAboveKept.contains(entry.id())
                    ? List.of()
                    : kept.getOrDefault(entry.place().host(), List.of());
            // A precaution leaves nothing to revert or to know about.
            for (Act act : ClientImpact.withoutPrecautions(entry.acts())) {
                if (isReverted(entry)
                        && Subjects.of(act).stream().map(Subject::text).noneMatch(subjects::contains)) {
                    reverted.add(work(entry, act, !entry.isInEffect()));
                    if (act.kind() == Act.Kind.INTERRUPT) {
                        interruptions.add(work(entry, act, !entry.isInEffect()));
                    }
                } else {
                    remaining.add(work(entry, act, entry.hasSucceeded() && entry.state() != Entry.State.REVERTING));
                }
            }
        }
        // A service is in one state, however many attempts of a task have interrupted it.
        reverted.removeIf(undone ->
                interruptions.contains(undone) && remaining.stream().anyMatch(stays -> isSameAct(undone, stays)));
        return new EndState(services, List.copyOf(reverted), List.copyOf(remaining));
    }

    private static boolean isSameAct(EndState.Work one, EndState.Work other) {
        return one.host().equals(other.host())
                && one.task().equals(other.task())
                && one.act().equals(other.act());
    }

    private static boolean isReverted(Entry entry) {
        return entry.undo() instanceof Undo.Steps
                && entry.state()
                        .hasReached(entry.restartSteps().isEmpty() ? Entry.State.RESTORED : Entry.State.RESTARTED);
    }

    private static EndState.Work work(Entry entry, Act act, boolean certain) {
        return new EndState.Work(entry.on(), entry.place().title(), act.line(), certain);
    }
}
