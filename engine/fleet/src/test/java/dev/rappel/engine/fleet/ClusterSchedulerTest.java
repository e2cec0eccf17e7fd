package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class ClusterSchedulerTest {
    private final List<String> trace = new CopyOnWriteArrayList<>();

    @Test
    void a_cluster_that_needs_a_resource_in_use_is_overtaken() throws Exception {
        CountDownLatch overtaken = new CountDownLatch(1);

        new ClusterScheduler(3, name -> Set.of(name.substring(0, 1))).run(List.of("a1", "a2", "b1"), name -> {
            if (name.equals("a1")) {
                overtaken.await();
            }
            trace.add(name);
            overtaken.countDown();
        });

        assertThat(trace).containsExactly("b1", "a1", "a2");
    }

    @Test
    void after_a_failure_nothing_starts_and_the_work_in_progress_finishes() {
        CompletableFuture<Thread> failing = new CompletableFuture<>();

        assertThatThrownBy(() -> new ClusterScheduler(2, _ -> Set.of()).run(List.of("slow", "fails", "next"), name -> {
                    if (name.equals("fails")) {
                        failing.complete(Thread.currentThread());
                        throw Failure.of(Failure.Kind.FAILED, "disk full");
                    }
                    // The scheduler receives the failure before this result.
                    failing.join().join();
                    trace.add(name);
                }))
                .hasMessage("disk full");
        assertThat(trace).containsExactly("slow");
    }
}
