package dev.rappel.engine.module;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A module that may stop, start or restart any unit. If such a unit had processes, the engine
 * requires it to have one again after its start.
 */
public interface UnitController<A extends Record, S> extends Module<A, S> {
    /**
     * Returns the InvocationID of the call's unit if the state shows a service that is active and has a main PID. The
     * engine then does not query the host. Has no side effects.
     */
    default Optional<String> runningInvocation(S state) {
        return Optional.empty();
    }

    /**
     * Whether a task that the plan cannot evaluate yet may interrupt its unit, which is the argument {@code name}. Called
     * only if the task {@link #mayDisrupt(Map)}.
     *
     * @param arguments the value of each argument if it is a known scalar, and otherwise its source text
     */
    default boolean mayInterruptUnit(Map<String, String> arguments) {
        return true;
    }

    /** Returns the units that a call may start, restart or reload, for a task that the plan cannot evaluate yet. */
    default List<String> startedUnits(ModuleCall<A> call) {
        return List.of();
    }
}
