package dev.rappel.modules;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;

/** A module whose result has only the fields that every task has. */
public interface ResultlessModule<A extends Record, S> extends Module<A, S> {
    @Override
    default Value.MapValue result(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }
}
