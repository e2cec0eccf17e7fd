package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

final class PooledTaskTest {
    private static final ScopedValue<String> HOST = ScopedValue.newInstance();

    @Test
    void tasks_share_threads_but_no_interrupt_status_or_scoped_value() throws InterruptedException {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<Boolean> inherited = new ArrayList<>();
        Runnable work = () -> {
            threads.add(Thread.currentThread());
            inherited.add(Thread.currentThread().isInterrupted() || HOST.isBound());
            Thread.currentThread().interrupt();
        };
        for (int i = 0; i < 200; i++) {
            ScopedValue.where(HOST, "h1")
                    .call(() -> PooledTask.start("test", work))
                    .join();
        }

        assertThat(inherited).hasSize(200).containsOnly(false);
        assertThat(threads).hasSizeLessThan(200);
    }

    @Test
    void a_late_interrupt_does_not_reach_the_next_task_of_the_thread() {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        try (var pool = Executors.newSingleThreadExecutor()) {
            PooledTask first = PooledTask.start(pool, "first", () -> {});
            PooledTask.start(pool, "second", () -> {
                first.interrupt();
                interrupted.complete(Thread.interrupted());
            });
        }
        assertThat(interrupted).isCompletedWithValue(false);
    }

    @Test
    void an_early_interrupt_is_delivered_when_the_task_begins() {
        List<Runnable> queue = new ArrayList<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        PooledTask.start(queue::add, "test", () -> interrupted.complete(Thread.interrupted()))
                .interrupt();

        Threads.start("worker", queue.getFirst());

        assertThat(interrupted.join()).isTrue();
    }
}
