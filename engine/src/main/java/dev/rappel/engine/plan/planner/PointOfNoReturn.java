package dev.rappel.engine.plan.planner;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Marks in a plan the act after which a failure no longer rolls a host back: the first irreversible one that follows a
 * start or restart of a service and a guard or check that sees it serve. During the run, {@link RollbackScope} decides
 * from what has really happened.
 */
final class PointOfNoReturn {
    private static final String NOTE =
            "point of no return: once this has finished, the changes before it are not rolled back";

    /** How far a host has come. */
    private enum Stage {
        UNTOUCHED,
        LOADED,
        SERVING,
        PASSED
    }

    private final Set<String> guarded;
    private final Map<String, Stage> stages = new HashMap<>();

    private PointOfNoReturn(PlayPlan plan) {
        this.guarded = plan.clusters().stream()
                .flatMap(cluster -> cluster.hosts().stream())
                .collect(Collectors.toSet());
    }

    static PlayPlan mark(Play play, PlayPlan plan) {
        PointOfNoReturn marker = new PointOfNoReturn(plan);
        List<TaskPlan> tasks = new ArrayList<>();
        for (TaskPlan planned : plan.tasks()) {
            Task task = play.tasks().get(planned.number());
            List<TaskPlan.HostPlan> hostPlans = new ArrayList<>();
            for (TaskPlan.HostPlan hostPlan : planned.hostPlans()) {
                List<PlannedOutcome> outcomes = new ArrayList<>();
                hostPlan.iterations().forEach(outcome -> outcomes.add(marker.visit(task, hostPlan.host(), outcome)));
                hostPlans.add(hostPlan.withIterations(outcomes));
            }
            tasks.add(planned.withHostPlans(hostPlans));
        }
        return plan.withTasks(tasks);
    }

    private PlannedOutcome visit(Task task, String host, PlannedOutcome outcome) {
        Stage stage = stages.getOrDefault(host, Stage.UNTOUCHED);
        if (stage == Stage.PASSED || task.isRescue() || outcome instanceof PlannedOutcome.Skipped) {
            return outcome;
        }
        if (stage == Stage.SERVING
                && task.delegateTo().isEmpty()
                && !reportsNoChange(task)
                && outcome.changes()
                && outcome instanceof PlannedOutcome.Acts(var acts, var cannotUndo, var unknown)
                && cannotUndo.isPresent()) {
            stages.put(host, Stage.PASSED);
            List<Act> marked = new ArrayList<>(acts);
            marked.add(marked.removeLast().withNote(NOTE));
            return new PlannedOutcome.Acts(marked, cannotUndo, unknown);
        }
        if (stage != Stage.SERVING && outcome.changingActs().stream().anyMatch(Entry::loadsService)) {
            stages.put(host, guarded.contains(host) ? Stage.SERVING : Stage.LOADED);
        } else if (stage == Stage.LOADED && isCheck(task, outcome)) {
            stages.put(host, Stage.SERVING);
        }
        return outcome;
    }

    private static boolean isCheck(Task task, PlannedOutcome outcome) {
        Class<? extends Record> arguments = task.module().schema().record();
        boolean runsCheck = outcome instanceof PlannedOutcome.Acts planned
                && planned.acts().stream()
                        .allMatch(act ->
                                act.kind() == Act.Kind.CHECK && !act.steps().isEmpty());
        return reportsNoChange(task)
                || (!outcome.changes()
                        && (runsCheck
                                || task.retry().isPresent()
                                || Probe.class.isAssignableFrom(arguments)
                                || ServiceClient.isIn(arguments)));
    }

    /** Whether the task has {@code changed_when: false}. */
    private static boolean reportsNoChange(Task task) {
        return task.results().changedWhen().stream()
                .anyMatch(condition -> condition.evaluate(_ -> new NameBindings.Unknown())
                                instanceof EvaluationResult.Known(Value.Bool truth)
                        && !truth.truth());
    }
}
