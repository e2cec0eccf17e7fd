package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class ParallelTest {
    @Test
    void runs_at_the_same_time_and_keeps_the_order_of_the_work() throws Exception {
        // Each waits for the other: one after the other they would never end.
        CyclicBarrier both = new CyclicBarrier(2);
        Parallel.Piece<String> slow = () -> meet(both, "first");
        Parallel.Piece<String> fast = () -> meet(both, "second");

        assertThat(Parallel.untilFailure(List.of(slow, fast))).containsExactly("first", "second");
    }

    @Test
    void the_first_failure_interrupts_the_rest_and_waits_for_its_cleaning_up() {
        CountDownLatch sleeping = new CountDownLatch(1);
        AtomicBoolean cleanedUp = new AtomicBoolean();
        Parallel.Piece<String> sleeper = () -> {
            try {
                sleeping.countDown();
                TimeUnit.MINUTES.sleep(10);
                return "slept";
            } finally {
                cleanedUp.set(true);
            }
        };
        Parallel.Piece<String> failing = () -> {
            sleeping.await();
            throw Failure.of(Failure.Kind.FAILED, "no luck");
        };

        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> Parallel.untilFailure(List.of(sleeper, failing)))
                .withMessage("no luck");
        assertThat(cleanedUp).isTrue();
    }

    @Test
    void a_pending_interrupt_wins_over_a_finished_task() {
        Thread.currentThread().interrupt();

        assertThatExceptionOfType(InterruptedException.class)
                .isThrownBy(() -> Parallel.result(CompletableFuture.completedFuture("done")));
    }

    @Test
    void an_interrupt_reaches_all_items_and_waits_for_their_cleanup() {
        Thread caller = Thread.currentThread();
        CountDownLatch cleanedUp = new CountDownLatch(2);
        Parallel.Work<Boolean, Boolean> work = last -> {
            try {
                if (last) {
                    caller.interrupt();
                }
                return new CountDownLatch(1).await(10, TimeUnit.MINUTES);
            } finally {
                cleanedUp.countDown();
            }
        };

        assertThatExceptionOfType(InterruptedException.class)
                .isThrownBy(() -> Parallel.all(List.of(false, true), work));
        assertThat(cleanedUp.getCount()).isZero();
    }

    private static String meet(CyclicBarrier barrier, String word) throws InterruptedException {
        try {
            barrier.await(20, TimeUnit.SECONDS);
            return word;
        } catch (BrokenBarrierException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }
}
