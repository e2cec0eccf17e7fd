package dev.rappel.engine.plan.resume;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Restores the facts and registered results of an earlier run from its ledger, without running any task. */
public final class ReplayedValues {
    private ReplayedValues() {}

    public static void restore(List<Play> plays, Ledger ledger, Inventory inventory, LearnedValues values) {
        Map<List<Integer>, Map<String, List<TaskOutcome>>> byTask = ledger.outcomes().stream()
                .filter(outcome -> !StoredValues.isIncomplete(outcome.result()))
                .sorted(Comparator.comparingInt(outcome -> outcome.place().iteration()))
                .collect(Collectors.groupingBy(
                        outcome ->
                                List.of(outcome.place().play(), outcome.place().task()),
                        Collectors.groupingBy(outcome -> outcome.place().host())));
        for (int number = 0; number < plays.size(); number++) {
            Play play = plays.get(number);
            for (int index = 0; index < play.tasks().size(); index++) {
                Task task = play.tasks().get(index);
                Map<String, List<TaskOutcome>> byHost = byTask.getOrDefault(List.of(number, index), Map.of());
                for (String name : play.hosts()) {
                    Host host = inventory.host(name).orElseThrow();
                    IncludeConditionEvaluator.enter(play, index, host, values);
                    List<TaskOutcome> outcomes = task.runOnce() && !byHost.containsKey(name)
                            ? byHost.values().stream().findFirst().orElse(List.of())
                            : byHost.getOrDefault(name, List.of());
                    restore(new TaskEvaluation(play, task, host, values.bindings(name)), outcomes, values);
                }
            }
        }
    }

    /** Restores the results of the {@code before} hook for those of the hosts that the ledger has between their hooks. */
    public static void restoreHooks(Play play, int number, Ledger ledger, List<Host> hosts, LearnedValues values) {
        for (Host host : hosts) {
            if (ledger.openHooks(number, host.name()).isEmpty()) {
                continue;
            }
            skip(play, play.indexesOf(Hook.BEFORE), host, values);
            for (int index : play.indexesOf(Hook.BEFORE)) {
                TaskEvaluation task =
                        new TaskEvaluation(play, play.tasks().get(index), host, values.bindings(host.name()));
                List<TaskOutcome> outcomes = ledger.outcomes().stream()
                        .filter(outcome -> outcome.place().isInTask(number, index)
                                && outcome.place().host().equals(host.name()))
                        .sorted(Comparator.comparingInt(
                                outcome -> outcome.place().iteration()))
                        .toList();
                if (outcomes.stream().allMatch(TaskOutcome::isComplete)) {
                    restore(task, outcomes, values);
                } else {
                    // Taken for skipped, a lost secret would silently leave the task's work in place.
                    task.register(values, List.of(), false);
                }
            }
        }
    }

    /** Registers the results of tasks as if they were skipped. */
    public static void skip(Play play, List<Integer> tasks, Host host, LearnedValues values) {
        for (int index : tasks) {
            Task task = play.tasks().get(index);
            new TaskEvaluation(play, task, host, values.bindings(host.name()))
                    .register(values, List.of(RegisteredResultBuilder.skipped(task, "it was not reached")), true);
        }
    }

    private static void restore(TaskEvaluation task, List<TaskOutcome> outcomes, LearnedValues values) {
        for (TaskOutcome outcome : outcomes) {
            String host = task.task().results().delegateFacts()
                    ? outcome.invocation().on()
                    : task.host().name();
            outcome.facts().fields().forEach((name, value) -> values.put(host, name, value));
        }
        if (!outcomes.isEmpty()) {
            List<Value.MapValue> results =
                    outcomes.stream().map(TaskOutcome::result).toList();
            task.register(values, results, true);
            if (outcomes.getLast()
                            .failed()
                            .filter(TaskOutcome.Failed::rescuable)
                            .isPresent()
                    && task.play().rescuingBlock(task.task()).isPresent()) {
                task.failureVariables(results)
                        .forEach((name, value) -> values.put(task.host().name(), name, value));
            }
        } else if (task.skipped().orElse(null) instanceof CallResolution.Skipped(String condition)
                && !task.keepsRegistered()) {
            task.register(values, List.of(RegisteredResultBuilder.skipped(task.task(), condition)), true);
        }
    }
}
