package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import java.io.IOError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a run delivers events to a slow or failing listener. */
@Timeout(30)
final class EventQueueTest {
    private static final String TWO = """
        - hosts: all
          tasks:
            - keep: {key: a, value: one}
            - keep: {key: b, value: two}
        """;

    private final Trial trial;

    EventQueueTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    @Test
    void a_failing_listener_does_not_abort_the_run() throws Exception {
        trial.listener = event -> {
            trial.events.add(event);
            throw new IOError(new IOException("the terminal is gone"));
        };
        Event.RunEnded end = trial.run(TWO);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).hasSize(6);
        assertThat(trial.events).last().isEqualTo(end);
    }

    @Test
    void a_frozen_listener_blocks_no_host_and_loses_no_event() throws Exception {
        CountDownLatch all = new CountDownLatch(6);
        trial.hosts.onPut = (_, _) -> all.countDown();
        trial.listener = event -> {
            await(all);
            trial.events.add(event);
        };
        Event.RunEnded end = trial.run(TWO);
        assertThat(trial.all(Event.ActEnded.class)).hasSize(6);
        assertThat(trial.events).last().isEqualTo(end);
    }

    @Test
    void waiting_for_a_frozen_listener_times_out() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        trial.listener = new EventListener() {
            @Override
            public void on(Event event) {
                await(never);
            }

            @Override
            public Duration drainTimeout() {
                return Duration.ofMillis(50);
            }
        };
        assertThat(trial.run(TWO).failure()).isEmpty();
        never.countDown();
    }

    @Test
    void a_prompt_follows_earlier_events() throws Exception {
        trial.answer = Optional.of("yes");
        trial.listener = event -> {
            pause();
            trial.events.add(event);
            if (event instanceof Event.BatchEnded) {
                trial.questions.add("told");
            }
        };
        trial.run("""
            - hosts: h1, h2
              strategy: {serial: 1, confirm: true}
              tasks:
                - keep: {key: a, value: one}
            """);
        assertThat(trial.questions).containsExactly("told", "Continue with h2? [y/N]", "told");
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(20, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(5);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
