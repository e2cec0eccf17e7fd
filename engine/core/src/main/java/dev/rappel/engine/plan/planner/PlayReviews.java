package dev.rappel.engine.plan.planner;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.ClientForecaster;
import dev.rappel.engine.plan.disruption.CommandTurnPlanner;
import dev.rappel.engine.plan.disruption.DisruptionPlanner;
import dev.rappel.engine.plan.disruption.GuardReview;
import dev.rappel.engine.plan.disruption.InterruptionForecast;
import dev.rappel.engine.plan.disruption.LockstepReview;
import dev.rappel.engine.plan.disruption.PlayReview;
import dev.rappel.engine.plan.disruption.ProcessRestrictionReview;
import dev.rappel.engine.plan.disruption.SafeguardPlanner;
import dev.rappel.engine.plan.disruption.StartPlanner;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** Judges each play as a whole, once its tasks have been planned. It must see the plays in order. */
final class PlayReviews {

    private final List<PlayReview> beforeGuards;
    private final GuardReview guards;
    private final List<PlayReview> afterGuards;
    private final ClientForecaster clients;
    private final PrematureChecks prematureChecks = new PrematureChecks();

    PlayReviews(
            CallResolver calls,
            Hosts hosts,
            Machines machines,
            Parallel parallel,
            ReservationOutlook reservations,
            InterruptionForecast interruptions) {
        beforeGuards = List.of(new LaterPrivateFiles(), new ProcessRestrictionReview(calls, hosts, parallel));
        guards = new GuardReview(
                new CommandTurnPlanner(calls, parallel), new DisruptionPlanner(calls, parallel, reservations));
        afterGuards = List.of(
                new LockstepReview(calls, parallel),
                new StartPlanner(parallel, machines::of, new SafeguardPlanner(calls.ledger(), calls::moduleName)),
                (plan, play) -> PredictedLedger.mark(plan, play.steps(), calls.ledger()),
                interruptions);
        clients = new ClientForecaster(parallel);
    }

    PlayPlan review(PlayPlan plan, PlayReview.PlannedPlay play) throws Failure, InterruptedException {
        DisruptionPlanner.Guarded guarded = guards.review(apply(beforeGuards, plan, play), play);
        PlayReview.PlannedPlay withMembers = play.with(guarded.interrupted());
        PlayPlan reviewed = apply(afterGuards, guarded.plan(), withMembers);
        clients.collect(reviewed, withMembers);
        return prematureChecks.review(reviewed, withMembers);
    }

    private static PlayPlan apply(List<PlayReview> reviews, PlayPlan plan, PlayReview.PlannedPlay play)
            throws Failure, InterruptedException {
        PlayPlan reviewed = plan;
        for (PlayReview review : reviews) {
            reviewed = review.review(reviewed, play);
        }
        return reviewed;
    }

    /** Asks the guards what their clients will notice of the plays that were reviewed. */
    List<ClientForecast> forecasts(List<PlayPlan> plans) throws Failure, InterruptedException {
        return clients.forecasts(plans);
    }
}
