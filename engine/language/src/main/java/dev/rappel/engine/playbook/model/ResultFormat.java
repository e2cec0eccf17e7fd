package dev.rappel.engine.playbook.model;

import dev.rappel.engine.value.Value;
import java.util.Map;
import java.util.Set;

/** How a task's result appears to conditions and later tasks. The defaults are those of native playbooks. */
public interface ResultFormat {

    ResultFormat NATIVE = new ResultFormat() {};

    /** Converts the result of one iteration, which may be skipped. */
    default Value.MapValue ofIteration(Value.MapValue result) {
        return result;
    }

    /** Completes the result of an iteration that is skipped because of this condition. */
    default Value.MapValue ofSkipped(Value.MapValue result, String condition) {
        return result;
    }

    /** Completes the result of a module whose failure {@code failed_when} has overridden. */
    default Value.MapValue ofSuppressedFailure(Value.MapValue result) {
        return result;
    }

    /** Converts the result of a loop, whose iterations have been converted and have their {@code item}. */
    default Value.MapValue ofLoop(Value.MapValue result) {
        return result;
    }

    /** Whether a task in a skipped include defines its {@code register} variable, if nothing else has. */
    default boolean registersInSkippedInclude() {
        return true;
    }

    /** Whether an iteration of a loop finds the result of the previous one in the {@code register} variable. */
    default boolean registersEachIteration() {
        return false;
    }

    /** Whether the result of a retried task has the field {@code attempts}. */
    default boolean countsAttempts() {
        return false;
    }

    /** Whether the variables that the task sets decide the hosts of later plays. */
    default boolean selectsHosts() {
        return false;
    }

    /** Returns the facts that a result publishes, by variable name. */
    default Map<String, Value> facts(Value.MapValue result) {
        return Map.of();
    }

    /** Returns the names that {@link #facts} may return. */
    default Set<String> factNames() {
        return Set.of();
    }

    /** Returns those of {@link #factNames} whose values change by themselves, and so are unknown in a plan. */
    default Set<String> volatileFactNames() {
        return Set.of();
    }
}
