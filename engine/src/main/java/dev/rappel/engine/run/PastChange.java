package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Undo;
import java.util.List;

/**
 * A change of this run, reduced to what approval needs to know.
 *
 * @param on the inventory name under which it reached its machine
 * @param sideEffects whether it may have done more than its acts declare
 */
record PastChange(Event.TaskPlace place, String on, List<Act> acts, boolean sideEffects, boolean irreversible) {
    PastChange {
        acts = List.copyOf(acts);
    }

    /** Returns the changes in effect on a host's machine, oldest first. */
    static List<PastChange> on(RunContext context, String host) {
        return context.ownChangesOn(host).stream().map(PastChange::of).toList();
    }

    /** Returns the changes on all hosts. */
    static List<PastChange> all(RunContext context) {
        return context.ledger().all().stream()
                .filter(context.ledger()::isOwn)
                .map(PastChange::of)
                .toList();
    }

    private static PastChange of(Entry change) {
        return new PastChange(
                Event.TaskPlace.of(change.place()),
                change.on(),
                change.acts(),
                change.changesAnything(),
                change.undo() instanceof Undo.Impossible);
    }

    /** Whether it may have written any file. Commands and package scripts may, but starts, stops and reboots do not. */
    boolean isCommand() {
        return sideEffects && acts.stream().noneMatch(act -> act.kind() == Act.Kind.INTERRUPT || act.startsService());
    }
}
