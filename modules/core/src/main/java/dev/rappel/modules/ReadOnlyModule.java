package dev.rappel.modules;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;

/** A module that never modifies the host, so it disrupts nothing and needs no rollback. */
public interface ReadOnlyModule<A extends Record, S> extends ResultlessModule<A, S> {
    @Override
    default Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        return ModuleCall.nothing();
    }

    @Override
    default boolean isReadOnly() {
        return true;
    }

    @Override
    default Undo undo(S before, ModuleCall<A> call, Change.Some<S> change) {
        return new Undo.Nothing();
    }

    @Override
    default Change<S> diff(S state, ModuleCall<A> call) {
        return new Change.None<>();
    }
}
