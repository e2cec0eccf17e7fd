package dev.rappel.engine.module;

import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;

/**
 * Applies a function to several items with bounded concurrency. Items start in order, so a limit of
 * one is deterministic. No work is still running when a method returns.
 */
public final class Parallel {
    private final int limit;
    private final Semaphore permits;

    /**
     * @param limit the maximum concurrency, at least one
     */
    public Parallel(int limit) {
        this.limit = Math.max(1, limit);
        this.permits = new Semaphore(this.limit);
    }

    /** A function of one item that may fail. */
    @FunctionalInterface
    public interface Work<T, R> {
        R of(T item) throws Failure, InterruptedException;
    }

    /** A function of one item that reports errors in its result. */
    @FunctionalInterface
    public interface SteadyWork<T, R> {
        R of(T item) throws InterruptedException;
    }

    /** An independent task. */
    @FunctionalInterface
    public interface Piece<R> {
        R run() throws Failure, InterruptedException;
    }

    /** Returns the results in item order. */
    public <T, R> List<R> each(List<T> all, SteadyWork<T, R> work) throws InterruptedException {
        try {
            return map(all, work::of);
        } catch (Failure never) {
            throw new IllegalStateException(never);
        }
    }

    /**
     * Returns the results in item order.
     *
     * @throws Failure the failure of the earliest failed item in the list, thrown after all items have finished
     */
    public <T, R> List<R> map(List<T> all, Work<T, R> work) throws Failure, InterruptedException {
        if (all.size() == 1) {
            return List.of(work.of(all.getFirst()));
        }
        if (limit == 1) {
            return inSequence(all, work);
        }
        List<R> results = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        try (Group group = new Group()) {
            List<Future<R>> futures = new ArrayList<>();
            try {
                for (T item : all) {
                    permits.acquire();
                    futures.add(group.submit(() -> {
                        try {
                            return work.of(item);
                        } finally {
                            permits.release();
                        }
                    }));
                }
                for (Future<R> future : futures) {
                    try {
                        results.add(result(future));
                    } catch (Failure failure) {
                        failures.add(failure);
                    }
                }
            } catch (InterruptedException e) {
                group.interrupt();
                throw e;
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return Collections.unmodifiableList(results);
    }

    /** Does the work on the calling thread, as nothing could run alongside it. */
    private <T, R> List<R> inSequence(List<T> all, Work<T, R> work) throws Failure, InterruptedException {
        List<R> results = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        for (T item : all) {
            permits.acquire();
            try {
                results.add(work.of(item));
            } catch (Failure failure) {
                failures.add(failure);
            } finally {
                permits.release();
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return results;
    }

    /** Like {@link #map}, with unlimited concurrency. */
    public static <T, R> List<R> all(List<T> all, Work<T, R> work) throws Failure, InterruptedException {
        return new Parallel(all.size()).map(all, work);
    }

    /**
     * Runs all tasks concurrently and returns their results in order. If a task fails, the other tasks are
     * interrupted.
     *
     * @throws Failure the first failure to occur
     */
    public static <R> List<R> untilFailure(Collection<? extends Piece<R>> pieces) throws Failure, InterruptedException {
        // Closing the group waits for interrupted tasks to finish their cleanup.
        try (Group group = new Group()) {
            CompletionService<R> ended = new ExecutorCompletionService<>(group);
            List<Future<R>> futures = new ArrayList<>();
            for (Piece<R> piece : pieces) {
                futures.add(ended.submit(piece::run));
            }
            try {
                for (int i = 0; i < futures.size(); i++) {
                    var _ = result(ended.take());
                }
                List<R> results = new ArrayList<>();
                for (Future<R> future : futures) {
                    results.add(result(future));
                }
                return results;
            } finally {
                futures.forEach(future -> future.cancel(true));
            }
        }
    }

    /** Like {@link #untilFailure(Collection)}, applying one function to each item. */
    public static <T, R> List<R> untilFailure(List<T> all, Work<T, R> work) throws Failure, InterruptedException {
        return untilFailure(
                all.stream().<Piece<R>>map(item -> () -> work.of(item)).toList());
    }

    /** Waits for a task, and rethrows what it has thrown. A pending interrupt wins even if the task has finished. */
    public static <R> R result(Future<R> future) throws Failure, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return future.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Failure failure -> throw failure;
                case InterruptedException interrupted -> throw interrupted;
                case RuntimeException bug -> throw bug;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /** Starts a task that runs beside the caller, such as a query that need not wait for another. */
    public static <R> Pending<R> start(Piece<R> piece) {
        FutureTask<R> task = new FutureTask<>(piece::run);
        return new Pending<>(task, PooledTask.start("parallel", task));
    }

    /** The tasks that one thread has started. */
    private static final class Group implements Executor, AutoCloseable {
        private final List<PooledTask> tasks = new ArrayList<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(PooledTask.start("parallel", task));
        }

        <R> Future<R> submit(Callable<R> work) {
            FutureTask<R> task = new FutureTask<>(work);
            execute(task);
            return task;
        }

        void interrupt() {
            tasks.forEach(PooledTask::interrupt);
        }

        /** Waits for all tasks. The first interrupt is passed on to them, and stays pending. */
        @Override
        public void close() {
            boolean interrupted = false;
            while (!tasks.isEmpty()) {
                try {
                    tasks.getLast().join();
                    tasks.removeLast();
                } catch (InterruptedException e) {
                    if (!interrupted) {
                        interrupt();
                    }
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A task that has been started. Closing it interrupts the task unless it has finished, and waits for its end. */
    public static final class Pending<R> implements AutoCloseable {
        private final Future<R> task;
        private final PooledTask runner;

        private Pending(Future<R> task, PooledTask runner) {
            this.task = task;
            this.runner = runner;
        }

        /** See {@link Parallel#result}. */
        public R get() throws Failure, InterruptedException {
            return result(task);
        }

        @Override
        public void close() {
            if (task.cancel(true)) {
                try {
                    runner.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
