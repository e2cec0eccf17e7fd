package dev.rappel.modules.etcd.access.probe;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;

/**
 * Repeats a probe whose facts are incomplete. A member that is stopping, or in a crash loop, can exit while its process
 * is read; the next probe finds no process, or a new one.
 */
public final class ProbeRetry {
    private static final int MAX_ATTEMPTS = 4;

    private ProbeRetry() {}

    /**
     * Returns the first complete reply, or else the last one.
     *
     * @param uncached the same probe as {@code first}, but never answered from the cache
     */
    public static ScriptResult run(HostAccess host, Script first, Script uncached)
            throws Failure, InterruptedException {
        ScriptResult reply = host.run(first);
        for (int attempt = 1; attempt < MAX_ATTEMPTS && isIncomplete(reply); attempt++) {
            reply = host.run(uncached);
        }
        return reply;
    }

    private static boolean isIncomplete(ScriptResult reply) {
        return !reply.ok() || ProbeOutput.parse(reply.out()).has("exited");
    }
}
