package dev.rappel.engine.module;

import java.util.List;

/** The rollback of a change, computed and journalled before the change starts. */
public sealed interface Undo {
    /**
     * Steps that restore the previous state. They must be idempotent and safe after a partial
     * change.
     *
     * @param steps run in reverse task order
     * @param then run after the {@code steps} of all the host's tasks, also in reverse order, for
     *     work that depends on earlier tasks' rollbacks, such as restarting a service with its old
     *     binary. A service that was stopped and then started is first stopped again, and a service
     *     whose port was taken by its replacement starts after that
     * @param tidy removes what only the rollback needed, such as backups; idempotent, and run when
     *     the run ends unless manual action is needed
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
