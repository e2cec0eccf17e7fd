package dev.rappel.engine.platform;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Creates Rappel's threads, all of them daemons. Short tasks share them: see {@link PooledTask}.
 *
 * <p>They are platform threads, because JDK 25 can resume a virtual thread in compiled code that a class loaded in the
 * meantime has invalidated (JDK-8377715, JDK-8389310). Given an instance of that class, the thread then calls the wrong
 * method or fails with {@link IncompatibleClassChangeError}.
 */
public final class Threads {
    private Threads() {}

    public static Thread start(String name, Runnable task) {
        return named(name).start(task);
    }

    public static Thread.Builder named(String name) {
        return Thread.ofPlatform().daemon().name(name);
    }

    /** Returns an executor that runs each task on a new thread. */
    public static ExecutorService perTask(String name) {
        return Executors.newThreadPerTaskExecutor(named(name).factory());
    }

    /**
     * Returns a builder of virtual threads, for the tasks that each of thousands of connections has. Such a task must
     * use only its connection's objects, whose classes were loaded before it started.
     */
    public static Thread.Builder perConnection(String name) {
        return Thread.ofVirtual().name(name);
    }

    /** Runs a task repeatedly on the current thread, pausing before each run, until the thread is interrupted. */
    public static void repeatUntilInterrupted(Duration interval, Runnable task) {
        try {
            while (true) {
                Thread.sleep(interval);
                task.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
