package dev.rappel.engine.run;

import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.StopCause;
import java.util.Optional;

/**
 * The work that goes on after a stop request, so that no member is left down.
 *
 * <ol>
 *   <li>The rollback that a stop causes is finished, with its checks.
 *   <li>After a hang-up, so is a host whose member is down, and one that is handling a failure.
 *   <li>A hang-up waits altogether while a start is ahead that its host cannot reach alone: one in a later play, or the
 *       end of an outage.
 * </ol>
 */
record StopExemptions(LedgerFold ledger, Plan plan) implements RunControl.Exemptions {
    @Override
    public boolean include(StopCause cause, Optional<String> host) {
        return switch (cause) {
            case SHUTDOWN -> false;
            case OPERATOR -> host.filter(ledger::isRollingBackForStop).isPresent();
            case HANG_UP ->
                host.filter(name -> ledger.isHandlingFailure(name)
                                        || !ledger.awaited(name).isEmpty())
                                .isPresent()
                        || (!plan.resumed().isReverting()
                                && ledger.all().stream().anyMatch(this::needsWholeRun));
        };
    }

    private boolean needsWholeRun(Entry stop) {
        if (!stop.leavesMemberDown() && !stop.disrupts()) {
            return false;
        }
        boolean outage = stop.acts().stream()
                .anyMatch(act -> act.causesOutage()
                        || (Entry.stopsService(act) && allowsOutage(stop.place().play())));
        if (!outage && !(stop.leavesMemberDown() && stop.acts().stream().anyMatch(Entry::stopsService))) {
            return false;
        }
        return nextStart(stop.place())
                // A resumed run has to get to the stopped host first.
                .filter(start -> outage || start.play() > stop.place().play() || !ledger.isSincePlan(stop))
                .filter(start -> !ledger.hasPassed(start))
                .isPresent();
    }

    private boolean allowsOutage(int play) {
        return plan.plays().stream().anyMatch(planned -> planned.number() == play && planned.allowsOutage());
    }

    /** Returns the first task after a stop that starts something on its host. If the plan shows none, any unpredictable one may. */
    private Optional<Place> nextStart(Place stop) {
        Optional<Place> possible = Optional.empty();
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                Place place = new Place(play.number(), task.number(), 0, stop.host(), "");
                if (!stop.isBefore(place)
                        || task.readOnly()
                        || task.onFailure()
                        || task.hook().isPresent()) {
                    continue;
                }
                for (PlannedOutcome outcome : task.iterations(stop.host())) {
                    if (!UpcomingStart.startsOf(outcome.changingActs()).isEmpty()) {
                        return Optional.of(place);
                    } else if (outcome.isUnpredictable()) {
                        possible = Optional.of(place);
                    }
                }
            }
        }
        return possible;
    }
}
