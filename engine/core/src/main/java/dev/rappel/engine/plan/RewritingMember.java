package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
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

    /** Stands for an interruption by a task that has not been reached. */
    public static Act restartOf(String unit) {
        return Act.quiet(Act.Kind.INTERRUPT, unit, "handover before the first change")
                .withAddedEffects(List.of(new Disruption(new Disruption.Unit(unit), Disruption.Extent.TEMPORARY)));
    }
}
