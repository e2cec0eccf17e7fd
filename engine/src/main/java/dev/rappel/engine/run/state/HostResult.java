package dev.rappel.engine.run.state;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.Map;

/** The result of work on a host. */
public sealed interface HostResult {
    record Succeeded() implements HostResult {}

    record Failed(String host, Failure failure) implements HostResult {}

    /**
     * A task has failed in a way that a {@code rescue} may handle.
     *
     * @param values the variables that the rescue sees
     */
    record Rescuable(Failure failure, Map<String, Value> values) implements HostResult {}

    /** The work stopped at a safe point, as requested. */
    record Stopped() implements HostResult {}

    /** The task is queued until the host may interrupt a cluster member. */
    record Deferred() implements HostResult {}
}
