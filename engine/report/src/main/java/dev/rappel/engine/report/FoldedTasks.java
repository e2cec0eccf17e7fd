package dev.rappel.engine.report;

import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.QuantityText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Folds consecutive tasks of one role, or of one include's loop, that are all known later into one line of a plan. */
final class FoldedTasks {
    private static final Pattern ROLE = Pattern.compile(".*(?:^|/)roles/(.+?)/(?:tasks|handlers)/.*");

    /** The modules that stop or restart something. So may any handler. */
    private static final Pattern INTERRUPTING =
            Pattern.compile("(.*[. ])?(systemd|systemd_service|service|sysvinit|reboot)");

    private FoldedTasks() {}

    /**
     * Returns the tasks to show. Interruptions keep their lines, and a play lists its possible removals separately.
     *
     * @param shown selects the tasks that have any line
     */
    static List<TaskPlan> of(List<TaskPlan> tasks, Predicate<TaskPlan> shown) {
        Map<String, Long> copies =
                tasks.stream().collect(Collectors.groupingBy(TaskPlan::where, Collectors.counting()));
        List<TaskPlan> folded = new ArrayList<>();
        List<TaskPlan> run = new ArrayList<>();
        Optional<String> current = Optional.empty();
        for (TaskPlan task : tasks.stream().filter(shown).toList()) {
            Optional<String> group = group(task, copies.getOrDefault(task.where(), 0L) > 1);
            if (group.isEmpty() || !group.equals(current)) {
                folded.addAll(fold(current.orElse(""), run));
                run.clear();
            }
            current = group;
            run.add(task);
        }
        folded.addAll(fold(current.orElse(""), run));
        return folded;
    }

    private static Optional<String> group(TaskPlan task, boolean repeated) {
        boolean onlyLater = task.outcomes()
                .allMatch(outcome -> outcome instanceof PlannedOutcome.Later
                        || outcome instanceof PlannedOutcome.Skipped
                        || outcome.equals(new PlannedOutcome.Same()));
        if (!onlyLater
                || task.hostPlans().stream()
                        .anyMatch(host -> !host.interruptions().isEmpty())
                || task.module().isEmpty()
                || INTERRUPTING.matcher(task.module()).matches()
                || (task.where().contains("/handlers/") && task.module().matches(".*(command|shell)"))) {
            return Optional.empty();
        }
        Matcher role = ROLE.matcher(task.where());
        return role.matches()
                ? Optional.of("role " + role.group(1))
                : Optional.of(task.where().replaceAll("^.*/|(:\\d+)+$", "")).filter(_ -> repeated);
    }

    private static List<TaskPlan> fold(String title, List<TaskPlan> run) {
        if (run.size() < 2) {
            return List.copyOf(run);
        }
        long count = run.stream().map(TaskPlan::where).distinct().count();
        long throughAnsible = run.stream()
                .filter(TaskPlan::isThroughAnsible)
                .map(TaskPlan::where)
                .distinct()
                .count();
        List<PlannedOutcome> later = List.of(new PlannedOutcome.Later("known later: "
                + QuantityText.count(count, "task")
                + (throughAnsible == 0 ? "" : ", " + throughAnsible + " through Ansible, which cannot be rolled back")
                + " (-v)"));
        List<TaskPlan.HostPlan> hosts = run.stream()
                .flatMap(task -> task.hostPlans().stream())
                .filter(host -> host.iterations().stream().anyMatch(PlannedOutcome.Later.class::isInstance))
                .map(TaskPlan.HostPlan::host)
                .distinct()
                .map(host -> new TaskPlan.HostPlan(host, later))
                .toList();
        return List.of(new TaskPlan(
                        run.getFirst().number(), title, "folded", run.getFirst().where(), hosts)
                .in(run.getFirst().hook()));
    }
}
