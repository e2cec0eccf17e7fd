package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.PlannedAccount;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The base of the modules that change paths. A subclass describes its work once, on a {@link PathPlan}; the acts, the
 * rollback and the result all come from that plan.
 *
 * @param <T> what the module has observed besides the snapshot, such as its expanded paths
 */
abstract class PathModule<A extends Record, T> implements Module<A, PathModule.State<T>> {
    /** @param promised the result, if this is the predicted state after the change */
    record State<T>(T target, PathSnapshot snapshot, Optional<Value.MapValue> promised) {
        State(T target, PathSnapshot snapshot) {
            this(target, snapshot, Optional.empty());
        }
    }

    /** The result fields that cannot be observed after the change. The act returns them, so they are journalled. */
    private record Report(Value.MapValue fields) implements Effect {}

    abstract FileAttributes attributes(A args);

    abstract void plan(PathPlan plan, T target, ModuleCall<A> call) throws BlockedException;

    /** Expands paths in the task's environment and observes them. */
    final ObservationMethod<State<T>> observePaths(
            ModuleCall<A> call,
            List<String> written,
            Function<List<ExpandedPath>, ObservationMethod<State<T>>> observation) {
        return ExpandedPath.observe(
                written, call.texts("environment", attributes(call.args()).environment()), observation);
    }

    private PathPlan plan(State<T> state, ModuleCall<A> call) throws BlockedException {
        FileAttributes attributes = attributes(call.args());
        if (attributes.setsSelinuxContext() && state.snapshot().value("selinux").isPresent()) {
            throw new BlockedException(
                    "setting an SELinux context is not supported",
                    "remove `seuser`, `serole`, `setype` and `selevel`, and run `chcon` in a separate task",
                    Change.Lifted.NEVER);
        }
        PathPlan plan = new PathPlan(state.snapshot(), attributes, call);
        plan(plan, state.target(), call);
        return plan;
    }

    private PathPlan unblockedPlan(State<T> state, ModuleCall<A> call) {
        try {
            return plan(state, call);
        } catch (BlockedException e) {
            throw new IllegalStateException("the task is blocked", e);
        }
    }

    @Override
    public final State<T> predict(State<T> observed, ModuleCall<A> call, List<Act> earlier) {
        return new State<>(observed.target(), observed.snapshot().after(earlier));
    }

    @Override
    public final Change<State<T>> diff(State<T> state, ModuleCall<A> call) {
        PathPlan plan;
        try {
            plan = plan(state, call);
        } catch (BlockedException e) {
            return e.change();
        }
        if (plan.acts().isEmpty()) {
            return plan.unknownFields().contains("uid")
                    ? PlannedAccount.unknownIds().blocked()
                    : new Change.None<>();
        }
        Value.MapValue report = plan.report().fields();
        return new Change.Some<>(
                plan.acts().stream()
                        .map(act -> act.withAddedEffects(List.of(new Report(report))))
                        .toList(),
                new State<>(state.target(), state.snapshot(), Optional.of(result(plan, report))),
                plan.unknownFields());
    }

    @Override
    public final Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        var _ = Module.super.act(host, call, act);
        return act.effects(Report.class).findFirst().map(Report::fields).orElseGet(ModuleCall::nothing);
    }

    @Override
    public final Undo undo(State<T> before, ModuleCall<A> call, Change.Some<State<T>> change) {
        return unblockedPlan(before, call).undo();
    }

    @Override
    public final Value.MapValue result(State<T> state, ModuleCall<A> call) {
        return state.promised()
                .orElseGet(() -> result(unblockedPlan(state, call), call.done().orElseGet(ModuleCall::nothing)));
    }

    @Override
    public final Value.MapValue blockedResult(State<T> state, ModuleCall<A> call) {
        try {
            var _ = plan(state, call);
            return ModuleCall.nothing();
        } catch (BlockedException e) {
            return e.result();
        }
    }

    private static Value.MapValue result(PathPlan plan, Value.MapValue report) {
        ResultBuilder result = plan.result();
        report.fields().forEach((name, value) -> {
            if (!name.startsWith(PathPlan.INTERNAL_PREFIX)) {
                result.put(name, value);
            }
        });
        return result.fields();
    }
}
