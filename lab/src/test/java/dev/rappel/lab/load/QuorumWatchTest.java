package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class QuorumWatchTest {
    private static final URI A = URI.create("http://a:2379");
    private static final URI B = URI.create("http://b:2379");
    private static final Duration NO_READS = Duration.ofDays(1);

    private final QuorumWatch watch = new QuorumWatch(3);

    @Test
    void a_roll_keeps_the_quorum() {
        watch.failed(A, 10, NO_READS);
        watch.failed(A, 20, NO_READS);
        watch.answered(A);
        watch.failed(B, 30, NO_READS);
        watch.failed(B, 40, NO_READS);

        assertThat(watch.take(50)).isZero();
    }

    @Test
    void the_loss_starts_with_the_member_that_breaks_the_majority_and_is_split_between_runs() {
        watch.failed(A, 10, NO_READS);
        watch.failed(B, 20, NO_READS);
        watch.failed(A, 50, NO_READS);
        assertThat(watch.take(55)).isEqualTo(Duration.ofNanos(30));
        watch.failed(B, 60, NO_READS);
        assertThat(watch.take(70)).isEqualTo(Duration.ofNanos(5));
    }

    @Test
    void a_successful_read_proves_a_quorum_whatever_the_polls_say() {
        watch.failed(A, 10, Duration.ZERO);
        watch.failed(B, 20, Duration.ZERO);
        watch.failed(A, 50, Duration.ofNanos(1));

        assertThat(watch.take(60)).isEqualTo(Duration.ofNanos(1));
    }
}
