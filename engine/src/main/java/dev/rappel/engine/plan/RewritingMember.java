package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.Interruption;
import java.util.List;

/**
 * A member that its own host will or may interrupt, of a service that rewrites its configuration files in a handover.
 * If it leads during the run, it hands over before its host is changed.
 *
 * @param tasks the indexes of the tasks that interrupt it, in order
 * @param certain false if all of them are known later
 * @param leads whether it led its cluster when the plan was made
 */
public record RewritingMember(Interruption.Member member, List<Integer> tasks, boolean certain, boolean leads) {
    public RewritingMember {
        tasks = List.copyOf(tasks);
    }

    public String host() {
        return member.host();
    }

    /** Whether a change by this task may be the reason for one of its interruptions. */
    public boolean mayBeInterruptedFor(PlayPlan play, int task) {
        return tasks.stream().anyMatch(interrupting -> play.mayRunBecauseOf(interrupting, task));
    }
}
