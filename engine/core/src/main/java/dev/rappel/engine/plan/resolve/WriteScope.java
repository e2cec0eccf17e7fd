package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.Modules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where the run of a plan may write. Anything narrower than {@link #HOSTS} rests on what the modules declare and the
 * plan allows, and the run enforces it.
 */
public enum WriteScope {
    NOTHING,
    /** Only files on the control machine, as a backup does. */
    CONTROL_MACHINE,
    HOSTS;

    /** @param plays those that the plan was created from */
    public static WriteScope of(Plan plan, List<Play> plays, Modules modules) {
        if (plan.resumed().isReverting() || plan.plays().size() != plays.size()) {
            return HOSTS;
        }
        List<WriteScope> scopes = new ArrayList<>();
        for (int play = 0; play < plays.size(); play++) {
            List<Task> tasks = plays.get(play).tasks();
            for (TaskPlan task : plan.plays().get(play).tasks()) {
                scopes.add(cannotAct(task) ? NOTHING : of(tasks.get(task.number()), modules));
            }
        }
        plan.resumed().entries().forEach(entry -> scopes.add(of(entry, plays, modules)));
        return widest(scopes.stream());
    }

    /** Returns the scope that holds for any plan of these plays. */
    public static WriteScope of(List<Play> plays, Modules modules) {
        return widest(plays.stream().flatMap(play -> play.tasks().stream()).map(task -> of(task, modules)));
    }

    public static WriteScope of(CallResolution.Ready<?, ?> call) {
        return call.mayChangeHost() ? ofWriter(call.module()) : NOTHING;
    }

    private static WriteScope of(Task task, Modules modules) {
        Module<?, ?> module = modules.module(task.module());
        return module.isReadOnly(task.argumentSources()) ? NOTHING : ofWriter(module);
    }

    private static WriteScope ofWriter(Module<?, ?> module) {
        return module.writesOnlyLocally() ? CONTROL_MACHINE : HOSTS;
    }

    /** A change of the run being resumed may belong to a task that has since been edited or removed. */
    private static WriteScope of(Entry earlier, List<Play> plays, Modules modules) {
        int play = earlier.place().play();
        int task = earlier.place().task();
        boolean known = play >= 0
                && play < plays.size()
                && task >= 0
                && task < plays.get(play).tasks().size();
        return known
                        && !earlier.hasSideEffects()
                        && !earlier.disrupts()
                        && earlier.undoSteps().isEmpty()
                ? ofWriter(modules.module(plays.get(play).tasks().get(task).module()))
                : HOSTS;
    }

    /** Whether every call only reads, or is skipped with no permit to act later. A loop without items shows neither. */
    private static boolean cannotAct(TaskPlan task) {
        if (task.hostPlans().stream().anyMatch(host -> host.iterations().isEmpty())) {
            return false;
        } else if (task.readOnly()) {
            return task.changingActs().findAny().isEmpty();
        }
        return task.outcomes().allMatch(PlannedOutcome.Skipped.class::isInstance)
                && task.hostPlans().stream()
                        .allMatch(
                                host -> task.allowanceOn(host.host()).permits().isEmpty());
    }

    private static WriteScope widest(Stream<WriteScope> scopes) {
        return scopes.max(Comparator.naturalOrder()).orElse(NOTHING);
    }

    public boolean includes(WriteScope other) {
        return compareTo(other) >= 0;
    }
}
