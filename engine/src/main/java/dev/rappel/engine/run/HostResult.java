package dev.rappel.engine.run;

import dev.rappel.engine.text.Failure;

/** The result of work on a host. */
sealed interface HostResult {
    record Succeeded() implements HostResult {}

    record Failed(String host, Failure failure) implements HostResult {}

    /** The work stopped at a safe point, as requested. */
    record Stopped() implements HostResult {}

    /** The task is queued until the host may interrupt a cluster member. */
    record Deferred() implements HostResult {}
}
