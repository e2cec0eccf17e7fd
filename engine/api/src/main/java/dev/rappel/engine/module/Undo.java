package dev.rappel.engine.module;

import java.util.List;

/** The rollback of a change, computed and journalled before the change starts. */
public sealed interface Undo {
    /**
     * Steps that restore the previous state. They must be idempotent and safe after a partial change.
     *
     * @param steps the undo steps, which run in reverse task order
     * @param then follow-up steps that depend on the rollback of earlier tasks, such as restarting a service with its
     *     old binary. They run after the {@code steps} of all the host's tasks, also in reverse order. As a result, a
     *     service that was stopped and then started is stopped before it is started again, and a replaced service
     *     starts only after its replacement has released the port.
     * @param tidy idempotent steps that delete backups and other rollback data, or add them to the host's
     *     index of backups. They run at the end of the run, unless the change may still be rolled back.
     */
    record Steps(List<Step> steps, List<Step> then, List<Step> tidy) implements Undo {
        public Steps {
            steps = List.copyOf(steps);
            then = List.copyOf(then);
            tidy = List.copyOf(tidy);
        }

        /** Creates a rollback that needs no cleanup. */
        public Steps(List<Step> steps, List<Step> then) {
            this(steps, then, List.of());
        }

        /** Creates a rollback with no second phase and no cleanup. */
        public Steps(List<Step> steps) {
            this(steps, List.of(), List.of());
        }
    }

    /** Nothing needs to be rolled back. */
    record Nothing() implements Undo {}

    /** The change cannot be rolled back; the plan says so before it is approved. */
    record Impossible(String why) implements Undo {}
}
