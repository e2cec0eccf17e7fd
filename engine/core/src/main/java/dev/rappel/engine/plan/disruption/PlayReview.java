package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** Judges a play as a whole, once each of its tasks has been planned. {@code PlayReviews} has the list, in order. */
public interface PlayReview {
    /** Returns the plan with the review's blockers, warnings and forecasts. Reviews see the plays in order. */
    PlayPlan review(PlayPlan plan, PlannedPlay planned) throws Failure, InterruptedException;

    /**
     * What the planning of a play has found, and how a review reaches its hosts.
     *
     * @param steps in the order of the tasks
     * @param interrupted empty until the guards have been asked
     */
    record PlannedPlay(
            Play play,
            HostPartitions partitions,
            List<PlannedStep> steps,
            LearnedValues values,
            MemberFinder finder,

            DisruptionPlanner.Access access,
            DisruptionPlanner.Order order,
            InterruptedMembers interrupted) {

        public PlannedPlay with(InterruptedMembers found) {
            return new PlannedPlay(play, partitions, steps, values, finder, access, order, found);
        }
    }
}
