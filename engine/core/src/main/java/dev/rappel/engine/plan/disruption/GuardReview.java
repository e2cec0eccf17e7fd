package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.Failure;

/** Asks the guards about each interruption. Commands that take turns count as interruptions, so those are found first. */
public record GuardReview(CommandTurnPlanner turns, DisruptionPlanner disruptions) {
    public DisruptionPlanner.Guarded review(PlayPlan plan, PlayReview.PlannedPlay planned)
            throws Failure, InterruptedException {
        CommandTurnPlanner.Result commands = turns.plan(plan, planned.finder(), planned.steps(), planned.access());
        return disruptions.guard(
                plan.withTurns(commands.turns()).withAdded(commands.notices()),
                planned.finder(),
                planned.partitions(),
                commands.steps(),
                planned.access(),
                planned.order());
    }
}
