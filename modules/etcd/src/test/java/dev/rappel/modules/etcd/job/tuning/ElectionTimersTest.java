package dev.rappel.modules.etcd.job.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Timers of a running cluster, and the way from one pair to another. */
final class ElectionTimersTest {
    private static final ElectionTimers SLOW = new ElectionTimers(500, 2500);

    private static List<ElectionTimers> three(ElectionTimers timers) {
        return List.of(timers, timers, timers);
    }

    @Test
    void slower_and_faster_timers_take_two_passes() {
        assertThat(SLOW.from(three(ElectionTimers.DEFAULTS))).containsExactly(new ElectionTimers(100, 2500), SLOW);
        assertThat(ElectionTimers.DEFAULTS.from(three(SLOW)))
                .containsExactly(new ElectionTimers(100, 2500), ElectionTimers.DEFAULTS);
        assertThat(new ElectionTimers(150, 1500).from(three(ElectionTimers.DEFAULTS)))
                .hasSize(1);
    }

    @Test
    void no_member_ever_waits_less_than_five_heartbeats_of_another() {
        Random random = new Random(7);
        for (int i = 0; i < 20_000; i++) {
            List<ElectionTimers> now = new ArrayList<>();
            for (int member = 0; member < 3; member++) {
                now.add(any(random));
            }
            // Members of a cluster that works get on with each other.
            long slowest =
                    now.stream().mapToLong(ElectionTimers::heartbeat).max().orElseThrow();
            if (now.stream().anyMatch(t -> t.election() < 5 * slowest)) {
                continue;
            }
            List<ElectionTimers> before = now;
            for (ElectionTimers next : any(random).from(now)) {
                assertThat(next.valid()).as("%s from %s", next, now).isTrue();
                for (ElectionTimers old : before) {
                    assertThat(old.election()).isGreaterThanOrEqualTo(5 * next.heartbeat());
                    assertThat(next.election()).isGreaterThanOrEqualTo(5 * old.heartbeat());
                }
                before = three(next);
            }
        }
    }

    private static ElectionTimers any(Random random) {
        long heartbeat = random.nextInt(1, 2000);
        return new ElectionTimers(heartbeat, heartbeat * random.nextInt(5, 25));
    }

    @Test
    void usual_timers_suit_a_local_network_and_no_ocean() {
        assertThat(ElectionTimers.DEFAULTS.isSuitableFor(0.4)).isTrue();
        assertThat(ElectionTimers.DEFAULTS.isSuitableFor(350)).isFalse();
        assertThat(ElectionTimers.of(350)).isEqualTo(new ElectionTimers(400, 4000));
        assertThat(ElectionTimers.of(0.4)).isEqualTo(ElectionTimers.DEFAULTS);
        assertThat(ElectionTimers.of(90_000).valid()).isTrue();
        assertThat(ElectionTimers.describeRoundTrip(121.4))
                .isEqualTo(ElectionTimers.describeRoundTrip(148))
                .isEqualTo("round trips between members take 100 to 150 ms");
        for (double roundTrip = 0.1; roundTrip <= 5000; roundTrip++) {
            assertThat(ElectionTimers.of(roundTrip).isSuitableFor(roundTrip))
                    .as("%s", roundTrip)
                    .isTrue();
        }
    }
}
