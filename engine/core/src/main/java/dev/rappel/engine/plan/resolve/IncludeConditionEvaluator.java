package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Evaluates the conditions of included task files per host. A condition is evaluated at the file's
 * first task and stored in {@link LearnedValues}, because the file's own tasks may change its
 * inputs.
 */
public final class IncludeConditionEvaluator {
    private IncludeConditionEvaluator() {}

    /** Evaluates, for one host, the includes that start at the given task. */
    public static void enter(Play play, int task, Host host, LearnedValues values) {
        List<String> enclosing = enteredBefore(play.tasks(), task);
        NameBindings seen = values.bindings(host.name());
        boolean entered = false;
        for (ConditionalInclude include : play.tasks().get(task).includes()) {
            // Adjacent copies of a handler differ only in their outer includes.
            entered |= !enclosing.contains(include.id());
            if (entered) {
                decide(include, host, values);
            }
            if (firstUnmet(include, host, seen).isPresent()) {
                // Includes nested in a skipped file are not evaluated.
                return;
            }
        }
    }

    /**
     * Returns the ids of the includes that a host has entered, however it reaches the task. It may have skipped any
     * number of tasks of a block's part that ends there.
     */
    private static List<String> enteredBefore(List<Task> tasks, int task) {
        if (task == 0) {
            return List.of();
        }
        Task previous = tasks.get(task - 1);
        List<String> ids = new ArrayList<>(includeIds(previous));
        previous.sections().stream()
                .filter(section -> !tasks.get(task).sections().contains(section))
                .findFirst()
                .flatMap(ended -> tasks.stream()
                        .filter(other -> other.sections().stream()
                                .anyMatch(section -> section.block().equals(ended.block())))
                        .findFirst())
                .ifPresent(firstOfBlock -> ids.retainAll(includeIds(firstOfBlock)));
        return Collections.unmodifiableList(ids);
    }

    private static List<String> includeIds(Task task) {
        return task.includes().stream().map(ConditionalInclude::id).toList();
    }

    private static void decide(ConditionalInclude include, Host host, LearnedValues values) {
        TrackedNameBindings earlier = new TrackedNameBindings(values.bindings(host.name()));
        Optional<CallResolution> blocker = evaluate(include, host, earlier);
        include.notification()
                .ifPresent(notification -> values.put(host.name(), notification.variable(), new Value.Bool(false)));
        if (!earlier.used() && include.notification().isEmpty()) {
            // The condition uses no task results, so it need not be stored.
            return;
        }
        if (blocker.isEmpty()) {
            values.put(host.name(), include.id(), new Value.Bool(true));
            return;
        }
        switch (blocker.get()) {
            case CallResolution.Skipped(String condition) ->
                values.put(host.name(), include.id(), new Value.Bool(false, condition));
            case CallResolution.Later _ -> values.markUnknown(host.name(), include.id());
            // The task evaluates the condition again and reports the error.
            default -> values.put(host.name(), include.id(), new Value.Nothing());
        }
    }

    private static Optional<CallResolution> evaluate(ConditionalInclude include, Host host, NameBindings seen) {
        return ConditionEvaluator.firstUnmet(include.when(), include.scope().bindings(host, seen));
    }

    /**
     * Returns the reason why an enclosing include prevents the task from running on the host, or empty if the task
     * may run.
     */
    static Optional<CallResolution> firstUnmet(Task task, Host host, NameBindings seen) {
        return unmet(task, host, seen).findFirst();
    }

    /** Lazily evaluates every enclosing include, and returns the outcomes of those that are not true. */
    static Stream<CallResolution> unmet(Task task, Host host, NameBindings seen) {
        return task.includes().stream().flatMap(include -> firstUnmet(include, host, seen).stream());
    }

    /**
     * Selects the host for a {@code run_once} task. This is the first host on which the enclosing includes are not
     * skipped, or the first host if they are skipped everywhere.
     */
    public static Host runOnceHost(Task task, List<Host> hosts, LearnedValues values) {
        if (task.includes().isEmpty()) {
            return hosts.getFirst();
        }
        return hosts.stream()
                .filter(host -> !isSkipped(task, host, values.bindings(host.name())))
                .findFirst()
                .orElseGet(hosts::getFirst);
    }

    private static boolean isSkipped(Task task, Host host, NameBindings seen) {
        return firstUnmet(task, host, seen)
                .filter(CallResolution.Skipped.class::isInstance)
                .isPresent();
    }

    /**
     * Whether the task's {@code register} variable keeps its existing value: a skipped include must
     * not overwrite variables.
     */
    static boolean keepsRegistered(Task task, Host host, NameBindings seen) {
        return task.register()
                        .filter(n -> !task.results().format().registersInSkippedInclude()
                                || !(seen.find(n) instanceof NameBindings.Absent))
                        .isPresent()
                && isSkipped(task, host, seen);
    }

    private static Optional<CallResolution> firstUnmet(ConditionalInclude include, Host host, NameBindings seen) {
        return switch (seen.find(include.id())) {
            case NameBindings.Known(Value.Bool(boolean truth, String condition)) ->
                truth ? Optional.empty() : Optional.of(new CallResolution.Skipped(condition));
            case NameBindings.Unknown _ -> Optional.of(new CallResolution.Later(unknown(include, seen)));
            default -> evaluate(include, host, seen);
        };
    }

    /**
     * Returns the variables to report as unknown for an include's condition. Some may have been set since the
     * condition was evaluated, but the condition is not evaluated again.
     */
    private static SequencedSet<String> unknown(ConditionalInclude include, NameBindings seen) {
        SequencedSet<String> names = new TreeSet<>();
        include.when().forEach(c -> names.addAll(c.names()));
        SequencedSet<String> assigned = new TreeSet<>(names);
        assigned.removeIf(name -> seen.find(name) instanceof NameBindings.Absent);
        return assigned.isEmpty() ? names : assigned;
    }

    /** Whether a condition on {@code import_playbook} is currently false for a host. */
    public static boolean skipsPlay(Play play, Host host, LearnedValues values) {
        return !play.importConditions().isEmpty()
                && ConditionEvaluator.firstUnmet(
                                play.importConditions(),
                                play.names().bindings(host, List.of(), values.bindings(host.name())))
                        .filter(CallResolution.Skipped.class::isInstance)
                        .isPresent();
    }
}
