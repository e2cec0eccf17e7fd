package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the tasks that each task of a playbook follows: those whose change makes it run. A change reaches a task through a
 * notification, or through a registered result, which may pass through loops, variables and {@code set_fact} on its way
 * to a condition. Templates are traced by the names in their text. Not thread-safe.
 */
public final class ChangeFlow {
    private static final Pattern NAME = Pattern.compile("(?<![\\w.])[A-Za-z_]\\w*");
    private static final Pattern TESTS_CHANGE = Pattern.compile("\\bchanged?\\b");

    /** The tasks whose result a variable holds, wholly or in part. */
    private final Map<String, Set<TaskIndex>> results = new HashMap<>();

    /** The tasks whose changes decide a variable's value. */
    private final Map<String, Set<TaskIndex>> decisions = new HashMap<>();

    private int playCount;

    /** Adds the next play. Returns the earlier tasks that each of its tasks follows. */
    public List<List<TaskIndex>> add(Play play) {
        List<List<TaskIndex>> followed = new ArrayList<>();
        Map<Integer, Set<TaskIndex>> reportedBy = new HashMap<>();
        for (Task task : play.tasks()) {
            Set<TaskIndex> follows = new LinkedHashSet<>();
            for (int notifier : notifiers(task)) {
                follows.add(new TaskIndex(playCount, notifier));
                follows.addAll(reportedBy.getOrDefault(notifier, Set.of()));
            }
            if (!results.isEmpty()) {
                follows.addAll(new Trace(task).ofConditions(task.conditions()));
                task.loop().ifPresent(loop -> follows.addAll(new Trace(task).ofTemplate(textOf(loop), false)));
                reportedBy.put(
                        followed.size(),
                        new Trace(task).ofConditions(task.results().changedWhen()));
                addFacts(task, follows);
            }
            TaskIndex index = new TaskIndex(playCount, followed.size());
            task.register().ifPresent(name -> {
                results.put(name, Set.of(index));
                decisions.remove(name);
            });
            followed.add(List.copyOf(follows));
        }
        playCount++;
        return followed;
    }

    private static List<Integer> notifiers(Task task) {
        return task.includes().stream()
                .flatMap(include -> include.notification().stream())
                .flatMap(notification -> notification.notifiers().stream())
                .toList();
    }

    /** A {@code set_fact} may be skipped, so its variables keep their earlier sources too. */
    private void addFacts(Task task, Set<TaskIndex> follows) {
        if (task.module().anyName().isEmpty()) {
            return;
        }
        task.arguments().forEach((name, value) -> {
            merge(results, name, new Trace(task).ofTemplate(textOf(value), true));
            merge(decisions, name, new Trace(task).ofTemplate(textOf(value), false));
            merge(decisions, name, follows);
        });
    }

    private static void merge(Map<String, Set<TaskIndex>> sources, String name, Set<TaskIndex> more) {
        if (!more.isEmpty()) {
            Set<TaskIndex> all = new LinkedHashSet<>(sources.getOrDefault(name, Set.of()));
            all.addAll(more);
            sources.put(name, all);
        }
    }

    private static String textOf(TemplatedValue value) {
        return value instanceof TemplatedValue.Known ? "" : value.span().text();
    }

    /** Returns the variables whose {@code changed} a condition tests, also within a loop's {@code results}. */
    static Stream<String> testedForChange(Expression condition) {
        return condition.selectable().stream()
                .filter(name ->
                        condition.selects(name, "changed") || condition.selects(name, "results", "*", "changed"));
    }

    /** One search from an expression of a task. */
    private final class Trace {
        private record Visit(String name, boolean isTested) {}

        private final Task task;
        private final Set<Visit> visited = new HashSet<>();
        private final Set<TaskIndex> found = new LinkedHashSet<>();

        Trace(Task task) {
            this.task = task;
        }

        Set<TaskIndex> ofConditions(List<Expression> conditions) {
            for (Expression condition : conditions) {
                condition.names().forEach(name -> visit(name, false));
                List<String> tested = testedForChange(condition).toList();
                tested.forEach(name -> visit(name, true));
                // The loop's variable can have any name, but not that of a result.
                if (task.loop().isPresent() && !results.keySet().containsAll(tested)) {
                    visitTemplate(textOf(task.loop().get()), true);
                }
            }
            return found;
        }

        /** @param isTested whether the template's user tests its {@code changed} */
        Set<TaskIndex> ofTemplate(String text, boolean isTested) {
            visitTemplate(text, isTested);
            return found;
        }

        private void visitTemplate(String text, boolean isTested) {
            boolean testsNames = isTested || TESTS_CHANGE.matcher(text).find();
            NAME.matcher(text).results().map(MatchResult::group).forEach(name -> visit(name, testsNames));
        }

        private void visit(String name, boolean isTested) {
            if (!visited.add(new Visit(name, isTested))) {
                return;
            }
            found.addAll(decisions.getOrDefault(name, Set.of()));
            if (isTested) {
                found.addAll(results.getOrDefault(name, Set.of()));
            }
            task.scope().templatesOf(name).forEach(text -> visitTemplate(text, isTested));
        }
    }
}
