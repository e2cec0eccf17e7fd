package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.UnifiedDiff;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the diffs that a task has on several hosts, so that a plan prints each only for the first. */
final class RepeatedDiffs {
    static final RepeatedDiffs NONE = new RepeatedDiffs(Map.of());

    /** @param edit the lines that are added and removed. The context differs between members, by their names */
    private record Key(String task, String where, String subject, Optional<Object> edit) {
        Key(TaskPlan task, Act act) {
            this(task.title(), task.where(), act.subject(), act.difference().map(Key::editOf));
        }

        private static Object editOf(Act.Difference difference) {
            if (difference.before() instanceof Value.Text(String before)
                    && difference.after() instanceof Value.Text(String after)) {
                return UnifiedDiff.of(before, after).stream()
                        .filter(line -> line.startsWith("+") || line.startsWith("-"))
                        .toList();
            }
            return difference;
        }
    }

    private final Map<Key, String> firstHosts;

    private RepeatedDiffs(Map<Key, String> firstHosts) {
        this.firstHosts = firstHosts;
    }

    static RepeatedDiffs in(PlayPlan play) {
        Map<Key, String> firstHosts = new HashMap<>();
        if (play.hosts().size() < 2) {
            return NONE;
        }
        for (TaskPlan task : play.tasks()) {
            // A roll is printed in the order of its hosts.
            Stream<TaskPlan.HostPlan> hosts = play.rolls()
                    ? play.hosts().stream().flatMap(host -> task.on(host).stream())
                    : task.hostPlans().stream();
            hosts.forEach(host ->
                    host.changingActs().forEach(act -> firstHosts.putIfAbsent(new Key(task, act), host.host())));
        }
        return new RepeatedDiffs(firstHosts);
    }

    boolean isEmpty() {
        return firstHosts.isEmpty();
    }

    /** Returns the earlier host for which the act's diff is printed, if there is one. */
    Optional<String> printedFor(TaskPlan task, String host, Act act) {
        if (isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(firstHosts.get(new Key(task, act))).filter(first -> !first.equals(host));
    }
}
