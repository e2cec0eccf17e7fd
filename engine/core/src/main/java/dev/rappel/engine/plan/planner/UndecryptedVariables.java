package dev.rappel.engine.plan.planner;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.InputHazards;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the variables that a plan's tasks use, and that a file which was not decrypted may set. Nothing shows which names
 * such a file has, so every variable counts that nothing stronger than the file defines. Not thread-safe.
 */
final class UndecryptedVariables {
    private static final int MAX_NAMES = 5;

    /** The engine keeps its own state under other names, and reads those of {@code become} for every task. */
    private static final Pattern VARIABLE_NAME = Pattern.compile("(?!ansible_become)[A-Za-z_]\\w*");

    private record Use(SequencedSet<String> hosts, SequencedSet<String> what) {}

    private final Inventory inventory;
    private final CallResolver calls;
    private final LearnedValues values;
    private final Map<String, Use> usesByFile = new LinkedHashMap<>();

    UndecryptedVariables(Inventory inventory, CallResolver calls, LearnedValues values) {
        this.inventory = inventory;
        this.calls = calls;
        this.values = values;
    }

    /** Records what a task is about to use on these hosts. */
    void add(Play play, Task task, List<Host> hosts) {
        boolean hasFiles = play.names().inventory().orElse(inventory).hasUndecryptedFiles()
                || hosts.stream()
                        .anyMatch(host ->
                                !task.scope().undecryptedFilesAfterJoins(host).isEmpty());
        if (!hasFiles) {
            return;
        }
        boolean onlyReports = calls.isReadOnly(task)
                && task.register().isEmpty()
                && task.module().anyName().isEmpty();
        if (!onlyReports) {
            hosts.forEach(host -> add(play, task, host));
        }
    }

    private void add(Play play, Task task, Host host) {
        NameBindings learned = values.bindings(host.name());
        // Both languages look for a task's result before they turn to the inventory, so this sees every name.
        SequencedSet<String> unset = new LinkedHashSet<>();
        NameBindings tracked = asked -> {
            NameBindings.Bound found = learned.find(asked);
            if (found instanceof NameBindings.Absent) {
                unset.add(asked);
            }
            return found;
        };
        List<CallResolution> resolved = new ArrayList<>();
        for (CallResolver.Iteration iteration : calls.iterations(play, task, host, tracked)) {
            CallResolution call = iteration.prepare(tracked);
            // A condition that is known later, such as a handler's, hides the arguments.
            resolved.add(
                    call instanceof CallResolution.Later
                            ? calls.ignoringConditions(new TaskEvaluation(play, task, host, iteration.bind(tracked)))
                            : call);
        }
        if (!resolved.stream().allMatch(CallResolution.Skipped.class::isInstance)) {
            unset.addAll(defaultVariables(task));
        }

        for (String asked : unset) {
            NameBindings.Qualified variable = NameBindings.Qualified.parse(asked);
            if (VARIABLE_NAME.matcher(variable.name()).matches()) {
                filesThatMaySet(variable, play, task, host).forEach(file -> record(file, host, variable.name()));
            }
        }
        // An evaluation ends at its first unknown value, so the variables behind that were not seen.
        if (resolved.stream().anyMatch(CallResolution.Later.class::isInstance)) {
            String title = CallResolver.title(task, _ -> new NameBindings.Unknown());
            Stream.of(play.names().vars(host).undecryptedFiles(), task.scope().undecryptedFilesAfterJoins(host))
                    .flatMap(List::stream)
                    .forEach(file -> record(file, host, "those of \"" + title + "\""));
        }
    }

    private static List<String> defaultVariables(Task task) {
        return task.module().arguments().stream()
                .filter(argument -> !task.arguments().containsKey(argument.name()))
                .flatMap(argument -> argument.variable().stream())
                .toList();
    }

    private List<String> filesThatMaySet(NameBindings.Qualified variable, Play play, Task task, Host host) {
        if (variable.host().isEmpty()) {
            return task.scope().undecryptedFilesAbove(host, values.bindings(host.name()), variable.name());
        }
        Inventory known = play.names().inventory().orElse(inventory);
        return known.host(variable.host().get())
                .map(other -> known.vars(other).undecryptedFilesAbove(variable.name()))
                .orElse(List.of());
    }

    private void record(String file, Host host, String what) {
        Use use = usesByFile.computeIfAbsent(file, _ -> new Use(new LinkedHashSet<>(), new LinkedHashSet<>()));
        use.hosts().add(host.name());
        use.what().add(what);
    }

    /** Returns one hazard for each file. */
    Notices hazards() {
        List<Hazard> hazards = new ArrayList<>();
        usesByFile.forEach((file, use) -> hazards.add(InputHazards.UNDECRYPTED_VARIABLES
                .of(file + " was not decrypted, and may set variables that the tasks use: " + abbreviate(use.what()))
                .about(file)
                .on(List.copyOf(use.hosts()))));
        return Notices.of(hazards);
    }

    private static String abbreviate(SequencedSet<String> names) {
        String first = names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
        return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
    }
}
