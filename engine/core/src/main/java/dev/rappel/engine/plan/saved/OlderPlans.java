package dev.rappel.engine.plan.saved;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces a new plan to what a migrated one has {@linkplain Plan#unrecorded recorded}, and so has approved. */
public final class OlderPlans {
    /** A comment that Rappel writes into the files it generates. Its wording differs between versions. */
    private static final Pattern GENERATED_COMMENT = Pattern.compile("(?m)^#.*\\brappel\\b.*\n");

    private OlderPlans() {}

    /**
     * Keeps the kind, subject and diff of each act, and derives the allowances again.
     *
     * @param current a plan of this version, which shows which acts follow a role
     */
    static List<PlayPlan> reduce(List<PlayPlan> plays, List<PlayPlan> current) {
        List<Act> roleActs = current.stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(TaskPlan::changingActs)
                .filter(Act::followsRole)
                .toList();
        return PlanMigration.withAllowances(plays.stream()
                .map(play -> play.withTasks(play.tasks().stream()
                        .map(task -> reduce(task, roleActs))
                        .toList()))
                .toList());
    }

    private static TaskPlan reduce(TaskPlan task, List<Act> roleActs) {
        return task.withHostPlans(task.hostPlans().stream()
                .map(host -> host.withIterations(host.iterations().stream()
                        .map(outcome -> reduce(outcome, roleActs))
                        .toList()))
                .toList());
    }

    private static PlannedOutcome reduce(PlannedOutcome outcome, List<Act> roleActs) {
        return outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)
                ? new PlannedOutcome.Acts(
                        acts.stream().map(act -> reduce(act, roleActs)).toList(), cannotUndo, unknown)
                : outcome;
    }

    private static Act reduce(Act act, List<Act> roleActs) {
        Act reduced = new Act(
                act.kind(),
                act.subject(),
                act.description(),
                act.difference()
                        .map(difference -> new Act.Difference(
                                withoutGeneratedComments(difference.before()),
                                withoutGeneratedComments(difference.after()))),
                // Packages and commands did not declare their disruptions then; now they are guarded.
                act.disrupts() && act.kind() == Act.Kind.INTERRUPT,
                List.of());
        return roleActs.stream().anyMatch(role -> ActSignature.sameTarget(role, act))
                ? reduced.withEffects(List.of(Approval.FOLLOWS_ROLE))
                : reduced;
    }

    private static Value withoutGeneratedComments(Value content) {
        return content instanceof Value.Text(String text)
                ? new Value.Text(GENERATED_COMMENT.matcher(text).replaceAll(""))
                : content;
    }

    /** Returns a new plan as far as a saved one approves it. */
    public static Plan approvedBy(Plan saved, Plan now) {
        if (saved.clientImpact().allowsPrecautions()) {
            return now;
        }
        return now.with(
                now.plays().stream().map(OlderPlans::withoutPrecautions).toList(),
                withoutPrecautions(now.clientImpact().forecasts(), now.plays()));
    }

    /** Returns the impact without precautions. If these plays need any, a note replaces the forecasts that assume them. */
    private static ClientImpact withoutPrecautions(List<ClientForecast> forecasts, List<PlayPlan> plays) {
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

    private static PlayPlan withoutPrecautions(PlayPlan play) {
        return play.withTasks(play.tasks().stream()
                .map(task -> task.withHostPlans(task.hostPlans().stream()
                        .map(OlderPlans::withoutPrecautions)
                        .toList()))
                .toList());
    }

    private static TaskPlan.HostPlan withoutPrecautions(TaskPlan.HostPlan host) {
        List<PlannedOutcome> outcomes = host.iterations().stream()
                .map(outcome -> outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)
                        ? new PlannedOutcome.Acts(ClientImpact.withoutPrecautions(acts), cannotUndo, unknown)
                        : outcome)
                .toList();
        return new TaskPlan.HostPlan(host.host(), outcomes, host.allowance(), host.interruptions());
    }
}
