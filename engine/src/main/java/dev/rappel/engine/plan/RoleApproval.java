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
     * Whether an act that targets the current holder of a role is approved on this host. It is approved if the play
     * changes the host anyway, or if the plan has the same act for this task on another host.
     */
    public static boolean covers(PlayPlan play, TaskPlan task, String host, Act act) {
        return act.followsRole()
                && (play.tasks().stream()
                                .flatMap(t -> t.iterations(host).stream())
                                .anyMatch(PlannedOutcome::mayChange)
                        || task.hostPlans().stream()
                                .flatMap(hostPlan -> hostPlan.iterations().stream())
                                .flatMap(iteration -> iteration.changingActs().stream())
                                .anyMatch(planned -> ActSignature.sameTarget(planned, act)));
    }

    /**
     * Returns the planned outcomes of a task whose condition matched only the last host of a rolling play, typically
     * the leader. These outcomes are approved on whichever host holds that role at run time. Returns an empty list
     * for other tasks.
     */
    public static List<PlannedOutcome> ofLastHost(PlayPlan play, TaskPlan task) {
        if (!play.rolls() || play.hosts().isEmpty()) {
            return List.of();
        }
        String last = play.hosts().getLast();
        boolean othersSkipped = task.hostPlans().stream()
                .filter(hostPlan -> !hostPlan.host().equals(last))
                .flatMap(hostPlan -> hostPlan.iterations().stream())
                .allMatch(PlannedOutcome.Skipped.class::isInstance);
        return othersSkipped ? task.iterations(last) : List.of();
    }
}
