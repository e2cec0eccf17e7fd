package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.ModuleCall;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a plan says about the clients of the services that it changes.
 *
 * @param allowsPrecautions whether its run may perform acts with {@link dev.rappel.engine.module.Approval#PRECAUTION}
 */
public record ClientImpact(boolean allowsPrecautions, List<ClientForecast> forecasts) {
    /** That of a plan from a version that had neither precautions nor forecasts. */
    public static final ClientImpact UNKNOWN = new ClientImpact(false, List.of());

    public ClientImpact {
        forecasts = List.copyOf(forecasts);
    }

    /** Returns the impact without precautions. If these plays need any, a note replaces the forecasts that assume them. */
    ClientImpact ofOlderPlan(List<PlayPlan> plays) {
        String omitted = plays.stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(TaskPlan::changingActs)
                .filter(Act::isPrecaution)
                .map(Act::line)
                .collect(Collectors.joining("; "));
        if (omitted.isEmpty()) {
            return new ClientImpact(false, forecasts);
        }
        String cluster = forecasts.stream().map(ClientForecast::cluster).collect(Collectors.joining(", "));
        String warning =
                "an older Rappel has saved this plan, so it runs without a step that a new plan would have: " + omitted;
        return new ClientImpact(
                false, List.of(new ClientForecast(cluster, Optional.of(warning), List.of(), ModuleCall.nothing())));
    }

    public static List<Act> withoutPrecautions(List<Act> acts) {
        return acts.stream().filter(act -> !act.isPrecaution()).toList();
    }

    static PlayPlan withoutPrecautions(PlayPlan play) {
        return play.withTasks(play.tasks().stream()
                .map(task -> task.withHostPlans(task.hostPlans().stream()
                        .map(ClientImpact::withoutPrecautions)
                        .toList()))
                .toList());
    }

    private static TaskPlan.HostPlan withoutPrecautions(TaskPlan.HostPlan host) {
        List<PlannedOutcome> outcomes = host.iterations().stream()
                .map(outcome -> outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)
                        ? new PlannedOutcome.Acts(withoutPrecautions(acts), cannotUndo, unknown)
                        : outcome)
                .toList();
        return new TaskPlan.HostPlan(host.host(), outcomes, host.allowance(), host.interruptions());
    }
}
