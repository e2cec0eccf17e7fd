package dev.rappel.engine.plan.saved;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.plan.AllowancePlanner;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.regex.Pattern;

/** Reduces plans to what a {@linkplain Plan#legacy legacy} plan has recorded, so that one can be compared with them. */
final class LegacyPlans {
    /** A comment that Rappel writes into the files it generates. Its wording differs between versions. */
    private static final Pattern GENERATED_COMMENT = Pattern.compile("(?m)^#.*\\brappel\\b.*\n");

    private LegacyPlans() {}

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
        return AllowancePlanner.derive(plays.stream()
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
}
