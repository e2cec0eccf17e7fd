package dev.rappel.modules.config;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;

/** The base of modules that derive their acts, their rollback and their result from one {@link ConfigChange}. */
public abstract class ConfigModule<A extends Record, S> implements Module<A, S> {
    /** Reads the host's state. */
    protected abstract S read(HostAccess host, ModuleCall<A> call) throws Failure, InterruptedException;

    /** Adds what is left to do, and the task's result, to {@code change}. Has no other side effects. */
    protected abstract void plan(S state, ModuleCall<A> call, ConfigChange change);

    private ConfigChange planned(S state, ModuleCall<A> call) {
        ConfigChange change = new ConfigChange();
        plan(state, call, change);
        return change;
    }

    @Override
    public final ObservationMethod<S> observe(ModuleCall<A> call) {
        return new ObservationMethod.Direct<>(host -> read(host, call));
    }

    /** Promises the state before the change, from which {@link #result} derives the same outcome. */
    @Override
    public final Change<S> diff(S state, ModuleCall<A> call) {
        return planned(state, call).toChange(state);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        try {
            StepRunner.run(host, "cannot change " + act.subject(), act.steps());
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.FAILED) {
                for (ConfigChange.RevertOnFailure revert :
                        act.effects(ConfigChange.RevertOnFailure.class).toList()) {
                    StepRunner.run(
                            host, "cannot revert the task after a failure to change " + act.subject(), revert.steps());
                }
            }
            throw failure;
        }
        return act.effects(ConfigChange.Outcome.class)
                .map(ConfigChange.Outcome::fields)
                .findFirst()
                .orElseGet(ModuleCall::nothing);
    }

    @Override
    public final Undo undo(S before, ModuleCall<A> call, Change.Some<S> change) {
        return planned(before, call).toUndo();
    }

    @Override
    public final Value.MapValue result(S state, ModuleCall<A> call) {
        return call.done()
                .filter(done -> !done.fields().isEmpty())
                .orElseGet(() -> planned(state, call).outcome().fields());
    }
}
