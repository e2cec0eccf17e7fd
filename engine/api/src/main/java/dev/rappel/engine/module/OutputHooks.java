package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** Optional methods of a {@link Module} that publishes more than its {@link Module#result}. */
public interface OutputHooks<A extends Record, S> {
    /** Returns the declared facts that the state provides, by full name. Has no side effects. */
    default Value.MapValue facts(S state) {
        return ModuleCall.nothing();
    }

    /**
     * Returns the variables that the task sets on its host for later tasks, in both plans and runs. Their names must
     * appear in the task, so that they are known before it runs. Has no side effects.
     */
    default Value.MapValue variables(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }

    /**
     * Returns a message from the playbook's author to show when the task succeeds. Most modules return empty. Has no
     * side effects.
     */
    default Optional<Module.Message> message(S state, ModuleCall<A> call) {
        return Optional.empty();
    }

    /**
     * Returns the figures of a {@link Module#result} that {@code --metrics} exports. Any field may be missing, as after a
     * failure. The labels {@code textfile}, {@code cluster} and {@code host} are reserved. Has no side effects.
     */
    default List<Gauge.Sample> metrics(Value.MapValue result) {
        return List.of();
    }

    /** Returns the fields of {@link Module#result} that are known although {@link Module#diff} has blocked the call. */
    default Value.MapValue blockedResult(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }
}
