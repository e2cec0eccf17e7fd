package dev.rappel.modules.etcd.availability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class AvailabilityRecorderTest {
    private static final long MILLI = 1_000_000;

    private final AvailabilityRecorder recorder = new AvailabilityRecorder(0);

    @Test
    void a_gap_is_the_time_between_two_answers_and_belongs_to_the_phase_that_holds_its_middle() {
        served(10);
        phase("h1", 20);
        served(120);
        phase("h2", 130);
        served(140);
        recorder.end(150 * MILLI, false);
        assertThat(tally("h1").gap).isEqualTo(Duration.ofMillis(110));
        assertThat(tally("h2").gap).isEqualTo(Duration.ofMillis(20));
        assertThat(tally(AvailabilityRecorder.FIRST).gap).isZero(); // nobody was asked before
        assertThat(recorder.total().gap).isEqualTo(Duration.ofMillis(110));
    }

    @Test
    void one_member_being_down_is_not_a_cluster_gap() {
        recorder.member("h1", 0);
        recorder.member("h2", 0);
        for (int at = 10; at <= 1_000; at += 10) {
            recorder.answered("h2", at * MILLI);
            served(at);
        }
        recorder.answered("h1", 1_000 * MILLI);
        recorder.end(1_000 * MILLI, false);
        assertThat(recorder.total().gap).isEqualTo(Duration.ofMillis(10));
        assertThat(recorder.total().memberGaps)
                .containsEntry("h1", Duration.ofSeconds(1))
                .containsEntry("h2", Duration.ofMillis(10));
        assertThat(all(recorder, Duration.ofMillis(10))).startsWith("all").endsWith("h1 1.0 s");
        assertThat(all(recorder, Duration.ofSeconds(1))).doesNotContain("h1");
    }

    private static String all(AvailabilityRecorder recorder, Duration every) {
        return AvailabilityText.table(recorder.total(), recorder.byPhase(), false, every)
                .reversed()
                .get(1);
    }

    @Test
    void reports_a_final_gap_even_without_any_success() {
        recorder.member("h1", 0);
        recorder.failed();
        recorder.end(3_000 * MILLI, true);
        assertThat(recorder.total().gap).isEqualTo(Duration.ofSeconds(3));
        assertThat(recorder.total().writeGap).isEqualTo(Duration.ofSeconds(3));
        assertThat(AvailabilityText.line(recorder.total()))
                .isEqualTo("1 error, longest gap 3.0 s, p99 0 ms  (1 probes)");
    }

    @Test
    void every_growth_of_the_term_is_an_election_but_the_first_one_seen_is_not() {
        recorder.served(0, 1, 7);
        recorder.served(0, 2, 7);
        phase("hand-over", 1);
        recorder.served(0, 2 * MILLI, 8);
        recorder.served(0, 3 * MILLI, 7); // a member that does not know yet
        recorder.served(0, 4 * MILLI, 8);
        assertThat(tally("hand-over").leaderChanges).isEqualTo(1);
        assertThat(recorder.total().leaderChanges).isEqualTo(1);
    }

    @Test
    void a_phase_that_comes_again_goes_on_where_it_was_and_empty_ones_are_left_out() {
        phase("h1", 0);
        served(1);
        phase("hand-over", 2);
        phase("h1", 3);
        phase("h1", 4);
        served(5);
        recorder.end(10 * MILLI, false);
        assertThat(recorder.byPhase().keySet()).containsExactly("h1");
        assertThat(tally("h1").nanos).isEqualTo(9 * MILLI);
        assertThat(tally("h1").probes).isEqualTo(2);
    }

    @Test
    void p99_is_accurate_to_five_percent() {
        LatencyHistogram latencies = new LatencyHistogram();
        assertThat(latencies.p99()).isZero();
        for (int i = 1; i <= 1_000; i++) {
            latencies.add(i <= 985 ? MILLI : 200 * MILLI);
        }
        assertThat(latencies.p99()).isBetween(Duration.ofMillis(200), Duration.ofMillis(210));
        for (int i = 1; i <= 1_000; i++) {
            latencies.add(MILLI);
        }
        assertThat(latencies.p99()).isBetween(Duration.ofMillis(1), Duration.ofNanos(1_050_001));
    }

    @Test
    void formats_durations_and_counts() {
        assertThat(List.of(
                        AvailabilityText.count(1_240),
                        AvailabilityText.time(Duration.ofMillis(38)),
                        AvailabilityText.time(Duration.ofMillis(4_300)),
                        AvailabilityText.time(Duration.ofSeconds(12)),
                        AvailabilityText.time(Duration.ofSeconds(185))))
                .containsExactly("1 240", "38 ms", "4.3 s", "12 s", "3m 5s");
    }

    private void served(long millis) {
        recorder.served((millis - 1) * MILLI, millis * MILLI, 1);
    }

    private void phase(String name, long millis) {
        recorder.phase(name, millis * MILLI);
    }

    private PhaseStatistics tally(String phase) {
        return Objects.requireNonNull(recorder.byPhase().get(phase), phase);
    }
}
