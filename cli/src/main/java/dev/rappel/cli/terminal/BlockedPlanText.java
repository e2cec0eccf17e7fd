package dev.rappel.cli.terminal;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Summarises why a plan is blocked and cannot be run. The summary is printed below the plan because the blocked task
 * has often scrolled off the screen. Only the first blocked task is reported, since the same cause usually affects
 * all later tasks.
 */
public final class BlockedPlanText {
    private final SequencedMap<PlannedOutcome.Blocked, SequencedSet<String>> hosts = new LinkedHashMap<>();
    private final long otherBlockedTasks;

    private BlockedPlanText(Plan plan) {
        List<TaskPlan> blocked = plan.plays().stream()
                .flatMap(p -> p.tasks().stream())
                .filter(BlockedPlanText::isBlocked)
                .toList();
        otherBlockedTasks = blocked.size() - 1L;
        blocked.getFirst().hostPlans().stream()
                .forEach(on -> on.iterations().forEach(outcome -> {
                    if (outcome instanceof PlannedOutcome.Blocked why) {
                        hosts.computeIfAbsent(why, _ -> new LinkedHashSet<>()).add(on.host());
                    }
                }));
    }

    private static boolean isBlocked(TaskPlan task) {
        return task.hostPlans().stream()
                .flatMap(o -> o.iterations().stream())
                .anyMatch(PlannedOutcome.Blocked.class::isInstance);
    }

    public static Failure of(Plan plan) {
        BlockedPlanText all = new BlockedPlanText(plan);
        List<String> help = all.hosts.keySet().stream()
                .map(PlannedOutcome.Blocked::help)
                .filter(h -> !h.isEmpty())
                .distinct()
                .toList();
        return Failure.of(Failure.Kind.REFUSED, "the plan is blocked; nothing was touched")
                .why(String.join("\n", all.reasons()))
                .help(String.join("\n", help));
    }

    private List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        hosts.entrySet().stream()
                .map(e -> {
                    PlannedOutcome.Blocked blocked = e.getKey();
                    String what = blocked.why().isEmpty() ? blocked.what() : blocked.what() + ": " + blocked.why();
                    return String.join(", ", e.getValue()) + ": " + what;
                })
                .forEach(reasons::add);
        if (otherBlockedTasks > 0) {
            reasons.add("other problems are marked with x in the plan above; fix them first");
        }
        return reasons;
    }
}
