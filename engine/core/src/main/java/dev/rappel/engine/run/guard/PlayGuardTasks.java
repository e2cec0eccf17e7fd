package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.state.ReadOnlyTaskRun;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Runs a play's own guard: read-only tasks that run on the host right before each interruption. All
 * must pass, in addition to the guard of the interrupting module.
 */
record PlayGuardTasks(RunPlaybook playbook, RunHosts hosts, Place place) {
    /** The guard of a module. */
    interface ModuleGuard {
        GuardVerdict verdict() throws Failure, InterruptedException;
    }

    GuardVerdict verdict(ModuleGuard module) throws Failure, InterruptedException {
        List<Task> tasks = playbook.play(place.play()).strategy().guard();
        if (tasks.isEmpty()) {
            return module.verdict();
        }
        SequencedMap<String, Value> evidence = new LinkedHashMap<>();
        for (Task task : tasks) {
            Optional<GuardVerdict> denied = denied(task, evidence);
            if (denied.isPresent()) {
                return denied.get();
            }
        }
        return switch (module.verdict()) {
            case GuardVerdict.Denied denied -> denied;
            case GuardVerdict.Allowed own -> {
                evidence.putAll(own.seen().fields());
                yield new GuardVerdict.Allowed(new Value.MapValue(evidence), true, own.notices());
            }
        };
    }

    private Optional<GuardVerdict> denied(Task task, SequencedMap<String, Value> evidence)
            throws Failure, InterruptedException {
        List<String> failures = new ArrayList<>();
        new ReadOnlyTaskRun(playbook, playbook.evaluation(place.play(), task, place.host())).run(iteration -> {
            if (!failures.isEmpty()) {
                return Optional.empty();
            }
            String title = iteration instanceof CallResolution.Ready<?, ?> ready
                    ? ready.title()
                    : task.module().name();
            return switch (check(iteration)) {
                case Check.Passed(Value.MapValue result) -> {
                    evidence.put(title, new Value.Text("passes"));
                    yield Optional.of(result);
                }
                case Check.Failed(String why) -> {
                    failures.add("the play's guard \"" + title + "\" fails: " + why);
                    yield Optional.empty();
                }
            };
        });
        return failures.stream()
                .findFirst()
                .map(why -> new GuardVerdict.Denied(why, "wait until the guard passes", new Value.MapValue(evidence)));
    }

    /** The outcome of one iteration of a guard task. */
    private sealed interface Check {
        record Passed(Value.MapValue result) implements Check {}

        record Failed(String why) implements Check {}
    }

    private Check check(CallResolution iteration) throws Failure, InterruptedException {
        return switch (iteration) {
            case CallResolution.Skipped _ -> new Check.Passed(RegisteredResultBuilder.skipped());
            case CallResolution.Later(var names) ->
                new Check.Failed("undefined on this host: " + String.join(", ", names));
            case CallResolution.Invalid(var diagnostic) -> new Check.Failed(diagnostic.title());
            case CallResolution.Ready<?, ?> ready -> observe(ready);
        };
    }

    private <A extends Record, S> Check observe(CallResolution.Ready<A, S> ready) throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        ModuleCall<A> call = ready.call();
        S state;
        try {
            state = hosts.observe(() -> hosts.open(place, ready.on(), ready.privileges()), module, call);
        } catch (Failure failure) {
            // An unreachable delegate denies the interruption instead of failing this host.
            if (failure.kind() == Failure.Kind.UNREACHABLE && ready.on().equals(place.host())) {
                throw failure;
            }
            return new Check.Failed(failure.getMessage());
        }
        return switch (module.diff(state, call)) {
            case Change.Blocked<S>(String why, String _, var _) -> new Check.Failed(why);
            case Change.Some<S> some ->
                new Check.Failed(
                        "expected: " + some.acts().stream().map(Act::line).collect(Collectors.joining("; ")));
            case Change.None<S> _ -> new Check.Passed(RegisteredResultBuilder.of(module.result(state, call), false));
        };
    }
}
