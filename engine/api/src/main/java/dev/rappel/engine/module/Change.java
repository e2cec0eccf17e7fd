package dev.rappel.engine.module;

import java.util.List;
import java.util.Set;

/**
 * The difference between a host's current and desired state, and the acts that reconcile them.
 *
 * @param <S> the module's state
 */
public sealed interface Change<S> {
    /** The host is already in the desired state. */
    record None<S>() implements Change<S> {}

    /**
     * The host must be changed.
     *
     * @param acts the acts, in order
     * @param promised the predicted state afterwards, against which later tasks are planned
     * @param unknown the fields of {@code promised} that are known only after the change; the plan
     *     marks them
     */
    record Some<S>(List<Act> acts, S promised, Set<String> unknown) implements Change<S> {
        public Some {
            acts = List.copyOf(acts);
            unknown = Set.copyOf(unknown);
            if (acts.isEmpty()) {
                throw new IllegalArgumentException("a change without acts must be Change.None");
            }
        }
    }

    /**
     * The desired state must not or cannot be reached from the current state.
     *
     * @param lifted which earlier changes could remove the blocker; if one precedes the task, the
     *     plan does not report it as blocked
     */
    record Blocked<S>(String why, String help, Lifted lifted) implements Change<S> {
        /** Creates a blocker that no earlier task can remove. */
        public Blocked(String why, String help) {
            this(why, help, Lifted.NEVER);
        }
    }

    /** The kinds of earlier changes that can remove a blocker. */
    enum Lifted {
        NEVER,
        /**
         * Only unpredictable changes, such as a user's command, can remove the blocker. The known effects of acts are
         * already in the predicted state.
         */
        BY_PROGRAMS,
        /**
         * Only the results of earlier tasks can remove the blocker. It is caused by the task's inputs, which cannot
         * change unless they use such a result.
         */
        BY_RESULTS,
        /** Any earlier change may remove the blocker. */
        BY_ACTS,
        /** An earlier change on a host may remove the blocker, but not one on the control machine, such as a backup. */
        BY_HOST_ACTS
    }
}
