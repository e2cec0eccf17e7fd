package dev.rappel.engine.plan.observe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs read-only scripts in one round trip, and returns their results in order. If the caller takes long over one
 * result, as a guard does that waits for an election, the remaining scripts run again.
 */
final class ObservationBatch {
    static final Duration MAX_RESULT_AGE = Duration.ofSeconds(1);

    private final HostAccess host;
    private final Deque<Script> remaining;
    private final LongSupplier nanoTime;
    private final Deque<ScriptResult> results = new ArrayDeque<>();
    private long receivedAt;

    ObservationBatch(HostAccess host, List<Script> scripts, LongSupplier nanoTime) {
        this.host = host;
        this.remaining = new ArrayDeque<>(scripts);
        this.nanoTime = nanoTime;
    }

    /** Returns the result of the next script. */
    ScriptResult next() throws Failure, InterruptedException {
        if (results.isEmpty() || nanoTime.getAsLong() - receivedAt > MAX_RESULT_AGE.toNanos()) {
            results.clear();
            host.observeAll(List.copyOf(remaining), results::add);
            receivedAt = nanoTime.getAsLong();
        }
        remaining.removeFirst();
        return results.removeFirst();
    }
}
