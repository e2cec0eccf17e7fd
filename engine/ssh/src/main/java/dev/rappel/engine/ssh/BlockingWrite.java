package dev.rappel.engine.ssh;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.text.Failure;
import java.util.concurrent.FutureTask;

/** Keeps the caller interruptible during a socket write, which blocks uninterruptibly if the host stops reading. */
final class BlockingWrite {
    private BlockingWrite() {}

    /** A task that stops promptly when interrupted. */
    interface Work {
        void run() throws Failure, InterruptedException;
    }

    /**
     * Runs the task and waits for it to finish. If the caller is interrupted, the task is interrupted too, but is not
     * awaited.
     */
    static void run(String name, Work work) throws Failure, InterruptedException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            work.run();
            return true;
        });
        PooledTask runner = PooledTask.start(name, task);
        try {
            boolean _ = Parallel.result(task);
        } catch (InterruptedException e) {
            runner.interrupt();
            throw e;
        }
    }
}
