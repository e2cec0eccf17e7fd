package dev.rappel.engine.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ObservationsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger asked = new AtomicInteger();
    private final Observations observations = new Observations(clock::get);

    private int cluster() throws Failure, InterruptedException {
        return cluster(MINUTE, asked::incrementAndGet);
    }

    private int cluster(Duration lifetime, Parallel.Piece<Integer> ask) throws Failure, InterruptedException {
        return observations.share(RunAs.LOGIN, "cluster", lifetime, ask);
    }

    private int host(String name) throws Failure, InterruptedException {
        return observations.about(name).share("unit", MINUTE, asked::incrementAndGet);
    }

    @Test
    void an_answer_is_shared_by_equal_questions_of_one_user() throws Exception {
        assertThat(cluster()).isEqualTo(1);
        assertThat(cluster()).isEqualTo(1);
        assertThat(observations.share(RunAs.of("root"), "cluster", MINUTE, asked::incrementAndGet))
                .isEqualTo(2);
        assertThat(observations.share(RunAs.LOGIN, "other", MINUTE, asked::incrementAndGet))
                .isEqualTo(3);
    }

    @Test
    void the_lifetime_counts_from_the_arrival() throws Exception {
        var _ = cluster(MINUTE, () -> {
            clock.addAndGet(MINUTE.toNanos());
            return 0;
        });
        assertThat(cluster()).isZero();
        clock.addAndGet(MINUTE.toNanos());
        assertThat(cluster()).isEqualTo(1);
    }

    @Test
    void a_zero_lifetime_asks_anew_and_shares_the_result() throws Exception {
        assertThat(cluster()).isEqualTo(1);
        assertThat(cluster(Duration.ZERO, asked::incrementAndGet)).isEqualTo(2);
        assertThat(cluster()).isEqualTo(2);
    }

    @Test
    void a_change_ends_all_answers_except_those_about_other_hosts() throws Exception {
        assertThat(new int[] {host("a"), host("b"), cluster()}).containsExactly(1, 2, 3);
        observations.changed("a");
        assertThat(new int[] {host("a"), host("b"), cluster()}).containsExactly(4, 2, 5);
    }

    @Test
    void an_act_shares_nothing_about_a_cluster_and_ends_all_answers() throws Exception {
        assertThat(new int[] {host("a"), cluster()}).containsExactly(1, 2);
        assertThat(observations.during("a", () -> new int[] {cluster(), cluster()}))
                .containsExactly(3, 4);
        assertThat(new int[] {host("a"), cluster()}).containsExactly(5, 6);
    }

    @Test
    void an_answer_that_was_under_way_when_all_expired_is_not_kept() throws Exception {
        var _ = cluster(MINUTE, () -> {
            observations.expire();
            return 0;
        });
        assertThat(cluster()).isEqualTo(1);
    }

    @Test
    void a_failure_is_not_kept() throws Exception {
        assertThatThrownBy(() -> cluster(MINUTE, () -> {
                    throw Failure.of(Failure.Kind.FAILED, "no answer");
                }))
                .hasMessage("no answer");
        assertThat(cluster()).isEqualTo(1);
    }

    @Test
    void one_who_waits_for_an_interrupted_question_asks_it_again() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        Parallel.Pending<Integer> first = Parallel.start(() -> cluster(MINUTE, () -> {
            begun.countDown();
            new CountDownLatch(1).await();
            return 0;
        }));
        begun.await();
        try (Parallel.Pending<Integer> second = Parallel.start(this::cluster)) {
            first.close();
            assertThat(second.get()).isEqualTo(1);
        }
    }

    @Test
    void only_what_its_host_has_answered_after_its_last_change_outlasts_an_act() throws Exception {
        var _ = observations.during("a", () -> {
            int _ = host("a");
            observations.changed("a");
            return new int[] {host("a"), host("b")};
        });
        assertThat(new int[] {host("a"), host("b")}).containsExactly(2, 4);
    }
}
