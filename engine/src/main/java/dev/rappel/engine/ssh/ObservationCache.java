package dev.rappel.engine.ssh;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the results of read-only scripts that several tasks run on one host, until something may
 * have modified the host. Thread-safe.
 */
final class ObservationCache {
    private record Question(RunAs privileges, String words) {}

    private record Answer(ScriptResult reply, long nanos) {}

    /** Runs the query on the host. */
    interface Query {
        ScriptResult run() throws Failure, InterruptedException;
    }

    private final Map<Question, Answer> results = new HashMap<>();
    private long generation;

    /** Invalidates the cache. Called before and after anything that may modify the host. */
    synchronized void invalidate() {
        generation++;
        results.clear();
    }

    ScriptResult of(RunAs privileges, Script.Impact.Shared shared, Query query) throws Failure, InterruptedException {
        Question question = new Question(privileges, shared.question());
        long before;
        synchronized (this) {
            @Nullable Answer known = results.get(question);
            if (known != null
                    && System.nanoTime() - known.nanos() < shared.age().toNanos()) {
                return known.reply();
            }
            before = generation;
        }
        long begun = System.nanoTime();
        ScriptResult reply = query.run();
        synchronized (this) {
            if (before == generation && reply.ok()) {
                results.put(question, new Answer(reply, begun));
            }
        }
        return reply;
    }
}
