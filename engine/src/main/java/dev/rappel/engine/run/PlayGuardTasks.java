package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.CallResolution;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.HostObserver;
import dev.rappel.engine.plan.HostPartitions;
import dev.rappel.engine.plan.RegisteredResultBuilder;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * Runs a play's own guard: read-only tasks that run on the host right before each interruption. All
 * must pass, in addition to the guard of the interrupting module.
 */
record PlayGuardTasks(RunContext context, HostPartitions parts, Play play, Event.TaskPlace place) {
    /** The guard of a module. */
    interface ModuleGuard {
        GuardVerdict verdict() throws Failure, InterruptedException;
    }

    GuardVerdict verdict(ModuleGuard module) throws Failure, InterruptedException {
        if (play.strategy().guard().isEmpty()) {
            return module.verdict();
        }
        SequencedMap<String, Value> evidence = new LinkedHashMap<>();
        for (Task task : play.strategy().guard()) {
            Optional<GuardVerdict> denied = denied(task, evidence);
            if (denied.isPresent()) {
                return denied.get();
            }
        }
        return switch (module.verdict()) {
            case GuardVerdict.Denied denied -> denied;
            case GuardVerdict.Allowed own -> {
                evidence.putAll(own.seen().fields());
                yield new GuardVerdict.Allowed(new Value.MapValue(evidence));
            }
        };
    }

    private Optional<GuardVerdict> denied(Task task, SequencedMap<String, Value> evidence)
            throws Failure, InterruptedException {
        Host host = context.host(place.host());
        for (CallResolver.Iteration iteration :
                context.calls().iterations(play, task, host, context.values().bindings(host.name()))) {
            CallResolution resolution = iteration.prepare(context.values().bindings(host.name()));
            Optional<String> why = switch (resolution) {
                case CallResolution.Skipped _ -> Optional.empty();
                case CallResolution.Later(var names) ->
                    Optional.of("undefined on this host: " + String.join(", ", names));
                case CallResolution.Invalid(var diagnostic) -> Optional.of(diagnostic.title());
                case CallResolution.Ready<?, ?> ready -> check(ready, task, evidence);
            };
            if (why.isPresent()) {
                String title = resolution instanceof CallResolution.Ready<?, ?> ready
                        ? ready.title()
                        : task.module().name();
                return Optional.of(new GuardVerdict.Denied(
                        "the play's guard \"" + title + "\" fails: " + why.get(),
                        "wait until it succeeds",
                        new Value.MapValue(evidence)));
            }
        }
        return Optional.empty();
    }

    /** Returns why the guard task failed; empty if it passed. */
    private <A extends Record, S> Optional<String> check(
            CallResolution.Ready<A, S> ready, Task task, SequencedMap<String, Value> evidence)
            throws Failure, InterruptedException {
        Module<A, S> module = ready.module();
        ModuleCall<A> call = ready.call();
        S state;
        try {
            state = HostObserver.at(
                    () -> TaskHostAccess.hosts(context, parts, place, ready.on(), ready.rights()),
                    module.observe(call));
        } catch (Failure failure) {
            // An unreachable delegate denies the interruption instead of failing this host.
            if (failure.kind() == Failure.Kind.UNREACHABLE && ready.on().equals(place.host())) {
                throw failure;
            }
            return Optional.of(failure.getMessage());
        }
        return switch (module.diff(state, call)) {
            case Change.Blocked<S>(String why, String _, var _) -> Optional.of(why);
            case Change.Some<S> some ->
                Optional.of("expected: " + some.acts().stream().map(Act::line).collect(Collectors.joining("; ")));
            case Change.None<S> _ -> {
                Value.MapValue result = RegisteredResultBuilder.of(module.result(state, call), false);
                task.register().ifPresent(name -> context.values().put(place.host(), name, result));
                evidence.put(ready.title(), new Value.Text("passes"));
                yield Optional.empty();
            }
        };
    }
}
