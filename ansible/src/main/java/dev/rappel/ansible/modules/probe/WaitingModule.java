package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A read-only module that waits once per run. A plan shows the wait, but does not judge its condition. */
interface WaitingModule<A extends Record> extends ReadOnlyModule<A, Optional<Value.MapValue>> {
    /** Returns the act that stands for the wait in a plan. */
    Act describe(ModuleCall<A> call);

    @Override
    default ObservationMethod<Optional<Value.MapValue>> observe(ModuleCall<A> call) {
        return new ObservationMethod.Known<>(call.done());
    }

    @Override
    default Change<Optional<Value.MapValue>> diff(Optional<Value.MapValue> outcome, ModuleCall<A> call) {
        return outcome.isPresent()
                ? new Change.None<>()
                : new Change.Some<>(List.of(describe(call)), Optional.of(ModuleCall.nothing()), Set.of("elapsed"));
    }

    @Override
    default Value.MapValue result(Optional<Value.MapValue> outcome, ModuleCall<A> call) {
        return outcome.orElseGet(ModuleCall::nothing);
    }

    /** Returns the pause between two checks, given the task's {@code sleep}. */
    static Duration interval(int seconds) {
        return Duration.ofMillis(Math.max(50, seconds * 1000L));
    }
}
