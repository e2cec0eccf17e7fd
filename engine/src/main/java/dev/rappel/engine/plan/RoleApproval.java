package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import java.util.List;

/**
 * Extends a plan's approval to another host when a role, such as leadership, has moved since
 * planning.
 */
public final class RoleApproval {
    private RoleApproval() {}

    /**
     * Whether an act that follows a role is approved: the play changes the host anyway, or the task
     * was planned to do the same on another host.
     */
    public static boolean covers(PlayPlan play, TaskPlan task, String host, Act act) {
        return act.followsRole()
                && (play.tasks().stream().flatMap(t -> t.turns(host).stream()).anyMatch(PlannedOutcome::mayChange)
                        || task.outlooks().stream()
                                .flatMap(outlook -> outlook.turns().stream())
                                .flatMap(turn -> turn.changingActs().stream())
                                .anyMatch(planned -> ActSignature.sameTarget(planned, act)));
    }

    /**
     * The outcomes of a task whose condition selected only the host that goes last in a rolling
     * play; empty for other tasks. They are approved on whichever host has that role by then.
     */
    public static List<PlannedOutcome> ofLastHost(PlayPlan play, TaskPlan task) {
        if (!play.rolls() || play.hosts().isEmpty()) {
            return List.of();
        }
        String last = play.hosts().getLast();
        boolean othersSkipped = task.outlooks().stream()
                .filter(outlook -> !outlook.host().equals(last))
                .flatMap(outlook -> outlook.turns().stream())
                .allMatch(PlannedOutcome.Skipped.class::isInstance);
        return othersSkipped ? task.turns(last) : List.of();
    }
}
