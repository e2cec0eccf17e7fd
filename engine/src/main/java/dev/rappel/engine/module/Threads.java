package dev.rappel.engine.module;

import java.util.concurrent.ExecutorService;

/**
 * Creates daemon threads, for plug-ins that were built against an earlier version.
 *
 * @deprecated use {@link Parallel}, or {@link Thread#ofPlatform}
 */
@Deprecated
public final class Threads {
    private Threads() {}

    public static Thread start(String name, Runnable task) {
        return named(name).start(task);
    }

    public static Thread.Builder named(String name) {
        return dev.rappel.engine.platform.Threads.named(name);
    }

    public static ExecutorService perTask(String name) {
        return dev.rappel.engine.platform.Threads.perTask(name);
    }
}
