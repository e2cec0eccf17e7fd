package dev.rappel.modules.etcd.job.availability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AvailabilityProberTest {
    private static final Duration EVERY = Duration.ofMillis(300);

    @Test
    void each_member_keeps_its_probe_slot_regardless_of_latency() {
        assertThat(turn(0, 0, 0)).isEqualTo(300);
        assertThat(turn(5, 0, 0)).isEqualTo(300);
        assertThat(turn(5, 0, 100)).isEqualTo(100);
        assertThat(turn(299, 0, 200)).isEqualTo(500);
        assertThat(turn(650, 0, 100)).isEqualTo(700);
    }

    @Test
    void backs_off_from_an_unresponsive_member() {
        assertThat(turn(650, 100, 100)).isEqualTo(1_000);
    }

    /** The time at which a member is asked again, in milliseconds. */
    private static long turn(long now, long pause, long part) {
        Duration wait = AvailabilityProber.untilNextProbe(
                Duration.ofMillis(now), Duration.ofMillis(pause), Duration.ofMillis(part), EVERY);
        return now + wait.toMillis();
    }
}
