package dev.rappel.engine.run.task;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.state.RunPlaybook;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads from the plan which units the tasks of a host are to start, restart or reload. */
record PlannedStarts(RunPlaybook playbook, String host) {
    /**
     * Returns those on one machine, in a play and the later ones, with the user of each task. The guards know the members
     * that their own modules restart.
     */
    Map<String, RunAs> from(int firstPlay, String on) {
        Map<String, RunAs> users = new TreeMap<>();
        tasks().filter(index -> index.play() >= firstPlay).forEach(index -> {
            Task task = playbook.writtenTask(index);
            if (!(playbook.module(task) instanceof UnitController<?, ?>)) {
                return;
            }
            List<String> units = units(index);
            boolean later = mayControl(task) && outcomes(index).stream().anyMatch(PlannedOutcome::isKnownLater);
            if (task.delegateTo().isEmpty() && on.equals(host)) {
                units.forEach(unit -> users.put(unit, playbook.privileges(task, host)));
            }
            // The plan does not name a delegate.
            if (later || (task.delegateTo().isPresent() && !units.isEmpty())) {
                playbook.ignoringConditions(index.play(), task, host)
                        .filter(call ->
                                call.on().equals(on) && call.call().secret().isEmpty())
                        .forEach(call -> startedUnits(call).forEach(unit -> users.put(unit, call.privileges())));
            }
        });
        return users;
    }

    /** Whether a later task is to start a unit. A guard's own modules check the process that they start. */
    boolean startsAfter(String unit, Place place) {
        return tasks().filter(index -> compare(index, place) > 0)
                .anyMatch(index -> playbook.module(playbook.writtenTask(index)) instanceof UnitController<?, ?>
                        && units(index).contains(unit));
    }

    /** Whether a task between two others was to start a unit, or may have found it running already. */
    boolean mayStartBetween(String unit, Place first, Place last) {
        return tasks().filter(index -> compare(index, first) > 0 && compare(index, last) < 0)
                .anyMatch(index -> units(index).contains(unit)
                        || (mayControl(playbook.writtenTask(index))
                                && outcomes(index).stream()
                                        .anyMatch(outcome -> outcome instanceof PlannedOutcome.Same
                                                || outcome instanceof PlannedOutcome.Later)));
    }

    private static int compare(TaskIndex index, Place place) {
        return index.play() == place.play() ? index.task() - place.task() : index.play() - place.play();
    }

    /** The plan of a reversal also has lines without a module. */
    private Stream<TaskIndex> tasks() {
        return playbook.plan().plays().stream()
                .flatMap(play -> play.tasks().stream()
                        .filter(task -> !task.module().isEmpty())
                        .map(task -> new TaskIndex(play.number(), task.number())));
    }

    private List<PlannedOutcome> outcomes(TaskIndex index) {
        return playbook.plan(index.play()).tasks().get(index.task()).iterations(host);
    }

    private boolean mayControl(Task task) {
        return playbook.module(task).mayDisrupt(task.argumentSources());
    }

    private List<String> units(TaskIndex index) {
        return outcomes(index).stream()
                .flatMap(outcome -> outcome.changingActs().stream())
                .filter(act -> !Entry.stopsService(CommandRules.withInferredEffects(act)))
                .flatMap(act -> Subjects.units(act).stream())
                .toList();
    }

    private static <A extends Record, S> List<String> startedUnits(CallResolution.Ready<A, S> call) {
        return call.module() instanceof UnitController<A, S> controller
                ? controller.startedUnits(call.call())
                : List.of();
    }
}
