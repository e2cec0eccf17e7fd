package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.text.Failure;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs blocking socket I/O on a platform thread. Once a virtual thread blocks on a socket, the JVM
 * keeps a poller thread in the kernel, which delays exit by a third of a second: more than the rest
 * of a short command's shutdown.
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
     * Runs the task and waits for it. An interrupt is forwarded to the task without waiting for it
     * to stop.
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
