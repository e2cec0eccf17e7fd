package dev.rappel.engine.plan;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.ConditionalInclude;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Decides which files of tasks are for a host. It is decided when the first of the tasks is due and
 * written down in the world, because the tasks may change what decided it.
 */
public final class IncludeConditionEvaluator {
    private IncludeConditionEvaluator() {}

    /** Decides over the files that begin with a task of a play, for one of its hosts. */
    public static void enter(Play play, int task, Host host, LearnedValues world) {
        List<String> within =
                task == 0
                        ? List.of()
                        : play.tasks().get(task - 1).includes().stream()
                                .map(ConditionalInclude::id)
                                .toList();
        NameBindings seen = world.seen(host.name());
        for (ConditionalInclude include : play.tasks().get(task).includes()) {
            if (!within.contains(include.id())) {
                decide(play, include, host, world);
            }
            if (hindrance(play, include, host, seen).isPresent()) {
                // Conditions in a file that is not for this host are not evaluated.
                return;
            }
        }
    }

    private static void decide(
            Play play, ConditionalInclude include, Host host, LearnedValues world) {
        TrackedNameBindings earlier = new TrackedNameBindings(world.seen(host.name()));
        Optional<CallResolution> hindrance = asked(play, include, host, earlier);
        if (!earlier.used()) {
            // It is the same each time.
            return;
        }
        if (hindrance.isEmpty()) {
            world.put(host.name(), include.id(), new Value.Bool(true));
            return;
        }
        switch (hindrance.get()) {
            case CallResolution.Skipped(String condition) ->
                    world.put(host.name(), include.id(), new Value.Bool(false, condition));
            case CallResolution.Later _ -> world.later(host.name(), include.id());
            // The task meets it again, and tells it.
            default -> world.put(host.name(), include.id(), new Value.Nothing());
        }
    }

    private static Optional<CallResolution> asked(
            Play play, ConditionalInclude include, Host host, NameBindings seen) {
        return ConditionEvaluator.hindrance(
                include.when(), play.names().bindings(host, include.vars(), seen));
    }

    /** The reason why a task is not done on a host because of the files that it is in. */
    static Optional<CallResolution> hindrance(Play play, Task task, Host host, NameBindings seen) {
        return task.includes().stream()
                .flatMap(include -> hindrance(play, include, host, seen).stream())
                .findFirst();
    }

    /**
     * The host that does a task with {@code run_once}: the first that its files are for, else the
     * first of all.
     */
    public static Host once(Play play, Task task, List<Host> hosts, LearnedValues world) {
        if (task.includes().isEmpty()) {
            return hosts.getFirst();
        }
        return hosts.stream()
                .filter(host -> !isLeftOut(play, task, host, world.seen(host.name())))
                .findFirst()
                .orElseGet(hosts::getFirst);
    }

    private static boolean isLeftOut(Play play, Task task, Host host, NameBindings seen) {
        return hindrance(play, task, host, seen)
                .filter(CallResolution.Skipped.class::isInstance)
                .isPresent();
    }

    /**
     * Whether the name that a task registers keeps the value that it has: a file that is not for a
     * host leaves everything there as it was.
     */
    public static boolean keep(Play play, Task task, Host host, NameBindings seen) {
        return task.register()
                        .filter(n -> !(seen.find(n) instanceof NameBindings.Absent))
                        .isPresent()
                && isLeftOut(play, task, host, seen);
    }

    private static Optional<CallResolution> hindrance(
            Play play, ConditionalInclude include, Host host, NameBindings seen) {
        return switch (seen.find(include.id())) {
            case NameBindings.Known(Value.Bool(boolean truth, String condition)) ->
                    truth ? Optional.empty() : Optional.of(new CallResolution.Skipped(condition));
            case NameBindings.Unknown _ ->
                    Optional.of(new CallResolution.Later(unknown(include, seen)));
            default -> asked(play, include, host, seen);
        };
    }

    /** Some of it may be known by now, and does not matter any more. */
    private static SequencedSet<String> unknown(ConditionalInclude include, NameBindings seen) {
        SequencedSet<String> names = new TreeSet<>();
        include.when().forEach(c -> names.addAll(c.names()));
        SequencedSet<String> told = new TreeSet<>(names);
        told.removeIf(name -> seen.find(name) instanceof NameBindings.Absent);
        return told.isEmpty() ? names : told;
    }

    /** Whether a condition beside {@code import_playbook} is false for a host now. */
    public static boolean skipsPlay(Play play, Host host, LearnedValues world) {
        return !play.importConditions().isEmpty()
                && ConditionEvaluator.hindrance(
                                play.importConditions(),
                                play.names().bindings(host, List.of(), world.seen(host.name())))
                        .filter(CallResolution.Skipped.class::isInstance)
                        .isPresent();
    }
}
