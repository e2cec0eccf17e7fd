package dev.rappel.modules;

import dev.rappel.engine.text.Failure;

/** Separates the failures that a module may absorb from those that must end the task. */
public final class Failures {
    private Failures() {}

    /** Rethrows the failure if the connection to the host was lost. */
    public static void throwIfUnreachable(Failure failure) throws Failure {
        if (failure.kind() == Failure.Kind.UNREACHABLE) {
            throw failure;
        }
    }
}
