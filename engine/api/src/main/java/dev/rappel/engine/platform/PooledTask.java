package dev.rappel.engine.platform;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A task that behaves like a new thread, but reuses an idle one if there is any. It never waits for a thread, inherits no
 * scoped values, and an interrupt reaches only the task that it was meant for. Thread-safe.
 */
public final class PooledTask {
    private static final String IDLE = "idle";
    private static final long MAX_IDLE_SECONDS = 10;

    /** Clears a thread's interrupt status before each task. */
    private static final Executor POOL = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            MAX_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Threads.named(IDLE).inheritInheritableThreadLocals(false).factory());

    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable Thread thread;
    private boolean interrupted;

    private PooledTask() {}

    /** @param name the name of the thread while it runs this task */
    public static PooledTask start(String name, Runnable work) {
        return start(POOL, name, work);
    }

    static PooledTask start(Executor pool, String name, Runnable work) {
        PooledTask task = new PooledTask();
        pool.execute(() -> {
            task.attach(name);
            try {
                work.run();
            } finally {
                task.detach();
            }
        });
        return task;
    }

    private synchronized void attach(String name) {
        thread = Thread.currentThread();
        thread.setName(name);
        if (interrupted) {
            thread.interrupt();
        }
    }

    private synchronized void detach() {
        thread = null;
        Thread.currentThread().setName(IDLE);
        ended.countDown();
    }

    /** Interrupts the task unless it has ended. One that has not begun yet still runs, with its interrupt status set. */
    public synchronized void interrupt() {
        interrupted = true;
        if (thread != null) {
            thread.interrupt();
        }
    }

    /** Waits for the task to end. */
    public void join() throws InterruptedException {
        ended.await();
    }
}
