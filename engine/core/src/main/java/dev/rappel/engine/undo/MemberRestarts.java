package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the guards which of their members have started with an edit that is reverted. */
record MemberRestarts(ReversalPlanner.MemberQuery guards, RollbackScope scope, List<Entry> edits) {
    /**
     * Returns a {@linkplain StandIns stand-in} for each restart.
     *
     * @param changes those of the machine whose reversal may restart members anyway
     */
    List<Entry> besides(List<Entry> changes, UnitDecisions units) throws Failure, InterruptedException {
        Set<Disruption.Target> controlled =
                Stream.concat(controlledBy(changes).stream(), units.leftAlone()).collect(Collectors.toSet());
        MemberRestart.Reverted reverted = new MemberRestart.Reverted(
                edits.stream().flatMap(edit -> edit.acts().stream()).toList(), controlled);
        Map<Disruption.Target, Entry> restarts = new LinkedHashMap<>();
        for (Entry change : scope.checkpointsFor(edits)) {
            guards.restartsAfterRevert(change, reverted)
                    .forEach((service, members) -> members.forEach(member ->
                            restarts.putIfAbsent(member.target(), StandIns.restart(change, service, member))));
        }
        return List.copyOf(restarts.values());
    }

    /** Returns what reverting these changes stops or restarts. */
    static Set<Disruption.Target> controlledBy(List<Entry> changes) {
        return changes.stream()
                .filter(change -> !change.onlyReloads() && !change.undoTargets().isEmpty())
                .flatMap(change -> Stream.concat(
                        change.undoTargets().stream(),
                        change.interruptions().stream()
                                .map(one -> new Disruption.Unit(one.member().unit()))))
                .collect(Collectors.toSet());
    }
}
