package dev.rappel.engine.plan.observe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Runs read-only scripts in one round trip, and returns their results in order. Equal scripts run once. If the caller takes long over one
 * result, as a guard does that waits for an election, the remaining scripts run again.
 */
final class ObservationBatch {
    static final Duration MAX_RESULT_AGE = Duration.ofSeconds(1);

    private final HostAccess host;
    private final Deque<Script> remaining;
    private final LongSupplier nanoTime;
    private final Map<Script, ScriptResult> results = new HashMap<>();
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
            List<Script> distinct = remaining.stream().distinct().toList();
            host.observeAll(distinct, result -> results.put(distinct.get(results.size()), result));
            receivedAt = nanoTime.getAsLong();
        }
        return Objects.requireNonNull(results.get(remaining.removeFirst()));
    }
}
