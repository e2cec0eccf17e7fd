package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;

/**
 * A module that cannot observe whether its act has taken effect, as with a user's command or an HTTP request. If such an
 * act was cut off, it runs again only if its task or the operator allows that.
 */
public interface CommandLike<A extends Record, S> extends Module<A, S> {
    /** Why an act has failed without showing its outcome. */
    enum Reason implements Failure.Reason {
        /** It was killed, as at its deadline, or its response has not arrived in time. */
        CUT_OFF
    }

    /** Whether the arguments say that the call may run again, as {@code creates} does. Has no side effects. */
    boolean isRepeatable(ModuleCall<A> call);

    /** Whether the result of an act shows that it was {@linkplain Reason#CUT_OFF cut off}. Has no side effects. */
    default boolean wasCutOff(ModuleCall<A> call, Value.MapValue done) {
        return false;
    }

    /** Whether the call does nothing but start, stop or reload services, or reboot. Has no side effects. */
    default boolean onlyControlsServices(ModuleCall<A> call) {
        return false;
    }
}
