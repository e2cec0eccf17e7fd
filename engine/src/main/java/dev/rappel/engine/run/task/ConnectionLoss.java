package dev.rappel.engine.run.task;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;

/**
 * A connection that was lost in the middle of a task.
 *
 * @param title the task's title
 * @param on the host on which the task was running
 * @param failure the error that revealed the loss
 */
record ConnectionLoss(String title, String on, Failure failure) {
    /**
     * Returns the failure for a host that has reconnected, after {@link dev.rappel.engine.host.Hosts} has killed
     * the interrupted command. The operator is asked to check the host only if the change is irreversible, because
     * other changes are rolled back and verified.
     */
    Failure afterReconnect(Entry change) {

        boolean irreversible = change.undo() instanceof Undo.Impossible;
        return Failure.of(Failure.Kind.UNREACHABLE, during())
                .why("%s; %s is reachable again and the interrupted command was killed, so %s may be partially applied"
                        .formatted(failure.what(), on, title))
                .help(irreversible ? "check for partial changes from " + title + " on " + on : "")
                .evidence(failure.evidence())
                .cause(failure);
    }

    /**
     * Returns the failure for a host that stays unreachable, or whose interrupted command cannot be
     * killed.
     *
     * @param unreachable the reason why the host cannot be used
     */
    Failure afterFailedReconnect(Failure unreachable) {
        return Failure.of(
                        unreachable.kind(),
                        during()
                                + (unreachable.kind() == Failure.Kind.UNREACHABLE
                                        ? ", and it is still unreachable"
                                        : ", and the host cannot be used"))
                .why(failure.what() + "; then: " + unreachable.getMessage())
                .help(unreachable.help())
                .evidence(unreachable.evidence())
                .cause(failure);
    }

    private String during() {
        return "lost the connection to " + on + " during \"" + title + "\"";
    }
}
