package dev.rappel.engine.module;

/**
 * A module that cannot observe whether its act has taken effect, as with a user's command or an HTTP request. If such an
 * act was cut off, it runs again only if its task or the operator allows that.
 */
public interface CommandLike<A extends Record, S> extends Module<A, S> {
    /** Whether the arguments say that the call may run again, as {@code creates} does. Has no side effects. */
    boolean isRepeatable(ModuleCall<A> call);

    /** Whether the call does nothing but start, stop or reload services, or reboot. Has no side effects. */
    default boolean onlyControlsServices(ModuleCall<A> call) {
        return false;
    }
}
