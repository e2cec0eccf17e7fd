package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.UpcomingStart;
import java.util.List;
import java.util.Optional;

/** Describes the starts and restarts of a reversal for the service guards. */
public record ReversalStarts(Reversal reversal) {

    /** Returns the start that reverting a change makes, as seen before anything is restored. */
    public Optional<UpcomingStart> beforeRestore(Entry change) {
        return hasStart(change) ? Optional.of(describe(change, restoresOn(change))) : Optional.empty();
    }

    private List<PendingChange> restoresOn(Entry change) {
        return reversal.scope().reverted().reversed().stream()
                .filter(entry -> entry.on().equals(change.on()) && entry.isInEffect())
                .filter(entry -> !entry.state().hasReached(Entry.State.RESTORED))
                .map(entry -> new PendingChange(
                        "",
                        entry.acts().reversed().stream()
                                .filter(act ->
                                        act.kind().changes() && (!Entry.isServiceControl(act) || restartsByItself(act)))
                                .map(ReversalStarts::reversed)
                                .toList(),
                        true))
                .toList();
    }

    /** Returns that start as seen once the files are restored. */
    public Optional<UpcomingStart> afterRestore(Entry change) {
        return hasStart(change) ? Optional.of(describe(change, List.of())) : Optional.empty();
    }

    private boolean hasStart(Entry change) {
        return !change.undoTargets().isEmpty() && starts(change);
    }

    private UpcomingStart describe(Entry change, List<PendingChange> restores) {
        return new UpcomingStart(
                ServiceMember.Purpose.ROLLBACK,
                change.undoTargets().stream()
                        .map(target -> new MayStart(target, true))
                        .toList(),
                new PendingChange("", List.of(), true),
                restores,
                change.interruptions().stream()
                        .filter(interruption -> !interruption.undeclared())
                        .map(Interruption::member)
                        .map(member -> new UpcomingStart.Interrupted(member.service(), member.unit()))
                        .toList(),
                reversal.scope().checkpointsFor(reversal.scope().reverted()).stream()
                        .filter(entry -> entry.on().equals(change.on()))
                        .flatMap(entry -> entry.intent().checkpoint().stream())
                        .toList(),
                new UpcomingStart.Surroundings(List.of(), false, false));
    }

    private boolean starts(Entry change) {
        return change.acts().stream().anyMatch(act -> restartsByItself(act) && act.kind() != Act.Kind.CREATE)
                || !reversal.scope().reverted().contains(change) // one of the LateStarts
                || reversal.lines().stream()
                        .filter(line -> line.place().equals(change.place()))
                        .flatMap(line -> line.outcome().changingActs().stream())
                        .anyMatch(act -> UnitVerb.START.isIn(act) || UnitVerb.RESTART.isIn(act));
    }

    /** Whether a restart follows from what an act changes, as from a pod's manifest or a package. */
    private static boolean restartsByItself(Act act) {
        return act.disrupts() && act.kind() != Act.Kind.INTERRUPT && !act.reloadsService();
    }

    private static Act reversed(Act act) {
        return new Act(
                        ReversedActs.opposite(act.kind()),
                        act.subject(),
                        "",
                        act.difference().map(diff -> new Act.Difference(diff.after(), diff.before())),
                        false,
                        List.of())
                .at(act.place());
    }
}
