package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SilencesTest {
    private final AtomicLong now = new AtomicLong();
    private final Silences silences = new Silences(now::get);
    private final Thread caller = Thread.currentThread();

    /** The waits that have held up the caller. */
    private final AtomicInteger fullWaits = new AtomicInteger();

    private final AtomicInteger probes = new AtomicInteger();
    private final CountDownLatch probeMayAnswer = new CountDownLatch(1);
    private volatile boolean back;

    @AfterEach
    void stopProbes() {
        silences.stopProbes();
    }

    /** A probe hangs until the test lets it answer. */
    private String query() throws Failure, InterruptedException {
        if (!Thread.currentThread().equals(caller)) {
            probes.incrementAndGet();
            probeMayAnswer.await();
            return "an answer to a probe";
        }
        if (back) {
            return "an answer";
        }
        fullWaits.incrementAndGet();
        pass(Duration.ofSeconds(15));
        throw Failure.of(Failure.Kind.UNREACHABLE, "no answer");
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    private Optional<String> ask() throws InterruptedException {
        try {
            return Optional.of(silences.ask("h1", this::query));
        } catch (Failure silent) {
            assertThat(silent.what()).isEqualTo("no answer");
            return Optional.empty();
        }
    }

    @Test
    void a_silent_peer_is_waited_for_once_and_callers_in_a_row_share_a_probe() throws Exception {
        for (int i = 0; i < 20; i++) {
            assertThat(ask()).isEmpty();
        }

        assertThat(fullWaits).hasValue(1);
        assertThat(probes).hasValue(1);
    }

    @Test
    void a_peer_that_is_back_but_slower_than_the_brief_wait_is_noticed_and_asked_again() throws Exception {
        assertThat(ask()).isEmpty();
        back = true;
        assertThat(ask()).as("no vote without an answer").isEmpty();

        probeMayAnswer.countDown();
        Optional<String> answer = ask();
        while (answer.isEmpty()) {
            Thread.onSpinWait();
            answer = ask();
        }

        assertThat(answer).contains("an answer");
        assertThat(probes).hasValue(1);
    }

    @Test
    void a_decision_that_needs_the_peer_to_be_down_waits_in_full() throws Exception {
        assertThat(ask()).isEmpty();
        back = true;

        assertThat(silences.await("h1", this::query)).isEqualTo("an answer");
        assertThat(ask()).contains("an answer");
        assertThat(probes).hasValue(0);
    }

    @Test
    void a_search_is_repeated_in_full_only_if_it_fell_short_after_a_brief_wait() throws Exception {
        assertThat(silences.insisting(this::ask, Optional::isPresent)).isEmpty();
        assertThat(fullWaits).as("it has waited in full already").hasValue(1);
        back = true;

        assertThat(silences.insisting(this::ask, _ -> true)).isEmpty();
        assertThat(silences.insisting(this::ask, Optional::isPresent)).contains("an answer");
    }

    @Test
    void a_prompt_refusal_is_no_silence() throws Exception {
        Parallel.Piece<String> refused = () -> {
            throw Failure.of(Failure.Kind.FAILED, "connection refused");
        };
        assertThatThrownBy(() -> silences.ask("h1", refused)).isInstanceOf(Failure.class);

        assertThat(silences.checkBriefly("h1", refused)).isEmpty();
    }

    @Test
    void only_a_long_wait_is_named() throws Exception {
        assertThat(silences.await("h1", silences::awaited)).isEmpty();
        assertThat(silences.await("h1", () -> {
                    pass(Duration.ofSeconds(3));
                    return silences.awaited();
                }))
                .containsExactly("h1");
        assertThat(silences.awaited()).isEmpty();
    }

    @Test
    void a_stall_is_outlasted_once_and_only_of_a_peer_that_has_answered() throws Exception {
        Duration stall = Duration.ofSeconds(40);
        assertThatThrownBy(() -> silences.awaitThroughStall("h2", stall, this::query))
                .isInstanceOf(Failure.class);
        assertThat(fullWaits).hasValue(1);

        assertThat(silences.await("h1", () -> "an answer")).isEqualTo("an answer");
        assertThat(silences.awaitThroughStall("h1", stall, () -> {
                    back = fullWaits.get() == 3;
                    return query();
                }))
                .isEqualTo("an answer");

        back = false;
        for (int query = 0; query < 2; query++) {
            assertThatThrownBy(() -> silences.awaitThroughStall("h1", stall, this::query))
                    .isInstanceOf(Failure.class);
        }
        assertThat(fullWaits).hasValue(3 + 3 + 1);
    }
}
