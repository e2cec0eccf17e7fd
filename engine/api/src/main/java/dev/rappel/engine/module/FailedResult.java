package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;

/**
 * What a call has returned although it failed, such as the status and output of a command. It travels as the cause of the
 * {@link Failure}, and {@code rescue} and {@code always} tasks can read it.
 */
public final class FailedResult extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Value.MapValue result;

    public FailedResult(Value.MapValue result) {
        super(null, null, false, false);
        this.result = result;
    }

    /** Returns the fields that a failure carries, if any. */
    public static Value.MapValue of(Failure failure) {
        return failure.getCause() instanceof FailedResult failed ? failed.result : ModuleCall.nothing();
    }
}
