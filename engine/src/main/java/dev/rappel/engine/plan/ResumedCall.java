package dev.rappel.engine.plan;

import java.util.List;
import java.util.function.Predicate;

/**
 * A call that the run being resumed completed.
 *
 * @param startedEarlier whether a host had started the play by the time of the change
 */
public record ResumedCall(FinishedChange change, Predicate<String> startedEarlier) {
    /**
     * Whether the change must be repeated because the new run modifies the host first. For example, an earlier restart
     * or reload cannot have picked up those modifications. Acts delegated by hosts that had not started the play do
     * not count: they would have followed the change in an uninterrupted run too.
     *
     * @param ranCommand whether the change ran a program, such as a migration, that may not be safe to repeat
     */
    boolean isOutdatedBy(List<PrecedingAct> earlier, boolean ranCommand) {
        return (!ranCommand || change.interrupts())
                && earlier.stream()
                        .filter(act -> act.host().equals(change.host())
                                || act.play() < change.play()
                                || startedEarlier.test(act.host()))
                        .map(PrecedingAct::act)
                        .anyMatch(FinishedChange::requiresRestart);
    }
}
