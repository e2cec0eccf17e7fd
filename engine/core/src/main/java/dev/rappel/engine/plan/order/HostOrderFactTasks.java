package dev.rappel.engine.plan.order;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the tasks whose facts decide a strategy's host order, so that the facts can be refreshed.
 */
public final class HostOrderFactTasks {
    private HostOrderFactTasks() {}

    public record Source(Play play, Task task) {}

    /** Returns the variables used by a strategy's {@code order} and {@code last}. */
    public static Set<String> names(Strategy strategy) {
        Set<String> names = new LinkedHashSet<>();
        Stream.of(strategy.order(), strategy.last())
                .flatMap(Optional::stream)
                .map(Expression::names)
                .forEach(names::addAll);
        return names;
    }

    /**
     * Returns the distinct tasks that provide these variables on a host. For each variable, that is the last task
     * that registers it or publishes it as a fact. Variables from other sources, such as the inventory, are ignored.
     *
     * @param plays all plays up to and including the one whose hosts are being ordered
     */
    public static List<Source> of(Set<String> names, List<Play> plays, String host) {
        Set<Source> found = new LinkedHashSet<>();
        for (String name : names) {
            Optional<Source> last = Optional.empty();
            for (Play play : plays) {
                if (!play.hosts().contains(host)) {
                    continue;
                }
                for (Task task : play.tasks()) {
                    if (sets(task, name)) {
                        last = Optional.of(new Source(play, task));
                    }
                }
            }
            last.ifPresent(found::add);
        }
        return new ArrayList<>(found);
    }

    private static boolean sets(Task task, String name) {
        return task.register().filter(name::equals).isPresent()
                || task.module().facts().stream().anyMatch(f -> f.name().equals(name));
    }
}
