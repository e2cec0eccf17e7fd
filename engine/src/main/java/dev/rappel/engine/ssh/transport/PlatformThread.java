package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.text.Failure;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs blocking socket I/O on a platform thread. Once a virtual thread blocks on a socket, the JVM starts a poller
 * thread that waits in a system call and delays JVM exit by a third of a second. That is longer than the rest of a
 * short command's shutdown.
 */
public final class PlatformThread {
    private PlatformThread() {}

    /** A task that stops promptly when interrupted. */
    public interface Work {
        void run() throws Failure, InterruptedException;
    }

    /** Starts a daemon thread without waiting for it. */
    static Thread start(String name, Runnable work) {
        return Thread.ofPlatform().daemon().name(name).start(work);
    }

    /**
     * Runs the task and waits for it to finish. If the caller is interrupted, the task is interrupted too, but is not
     * awaited.
     */
    public static void run(String name, Work work) throws Failure, InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        Thread thread = start(name, task);
        try {
            boolean _ = task.get();
        } catch (InterruptedException e) {
            thread.interrupt();
            throw e;
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Failure failure -> throw failure;
                case InterruptedException interrupted -> throw interrupted;
                case RuntimeException broken -> throw broken;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }
}
