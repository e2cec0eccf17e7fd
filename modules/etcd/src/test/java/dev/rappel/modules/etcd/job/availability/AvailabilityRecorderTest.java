package dev.rappel.modules.etcd.job.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.SummaryTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AvailabilityRecorderTest {
    private static final long MILLI = 1_000_000;

    private final AvailabilityRecorder recorder = new AvailabilityRecorder(0);

    @Test
    void the_probe_interval_is_not_a_gap() {
        for (int at = 200; at <= 1_000; at += 200) {
            recorder.answered("h1", (at - 1) * MILLI, at * MILLI);
            recorder.recordWrite((at - 1) * MILLI, at * MILLI);
            served(at);
        }
        recorder.end(1_150 * MILLI);

        assertThat(List.of(recorder.total().gap, recorder.total().writeGap)).containsOnly(Duration.ofMillis(1));
        assertThat(recorder.total().memberGaps).containsEntry("h1", Duration.ZERO);
    }

    @Test
    void a_gap_lasts_from_the_first_unanswered_read_and_belongs_to_the_phase_of_its_midpoint() {
        served(10);
        host("h1", 20);
        recorder.failed(30 * MILLI);
        recorder.failed(90 * MILLI);
        host("h2", 130);
        served(140);
        recorder.end(150 * MILLI);

        assertThat(tally("h1").gap).isEqualTo(Duration.ofMillis(110));
        assertThat(tally("h2").gap).isZero();
    }

    @Test
    void one_member_being_down_is_not_a_cluster_gap() {
        recorder.missed("h1", 0);
        for (int at = 10; at <= 1_000; at += 10) {
            recorder.answered("h2", (at - 1) * MILLI, at * MILLI);
            served(at);
        }
        recorder.served(0, 1_002 * MILLI, 1); // the read that waited for h1
        recorder.answered("h1", 999 * MILLI, 1_000 * MILLI);
        recorder.end(1_005 * MILLI);

        assertThat(recorder.total().gap).isEqualTo(Duration.ofMillis(2));
        assertThat(AvailabilityText.table(recorder.total(), recorder.byPhase(), false, "")
                        .rows()
                        .getFirst())
                .last()
                .isEqualTo("h1 down 1.0 s");
    }

    @Test
    void the_table_leaves_out_tasks_in_which_nothing_happened() {
        served(10);
        recorder.phase(new Phase(Phase.Kind.TASK, "slow"), 20 * MILLI);
        recorder.served(30 * MILLI, 60 * MILLI, 1);
        host("h1", 70);
        served(80);
        recorder.phase(new Phase(Phase.Kind.TASK, "quiet"), 90 * MILLI);
        served(100);
        recorder.end(110 * MILLI);

        assertThat(AvailabilityText.table(recorder.total(), recorder.byPhase(), false, "")
                        .rows())
                .map(List::getFirst)
                .containsExactly("slow", "h1", "all");
    }

    @Test
    void reports_a_final_gap_even_without_any_success() {
        recorder.failed(0);
        recorder.writeBlocked(0);
        recorder.end(3_000 * MILLI);

        assertThat(recorder.total().writeGap).isEqualTo(Duration.ofSeconds(3));
        assertThat(AvailabilityText.line(recorder.total())).startsWith("1 failed read, longest gap 3.0 s");
    }

    @Test
    void every_growth_of_the_term_is_an_election_but_the_first_one_seen_is_not() {
        for (long term : new long[] {7, 7, 8, 7, 8}) {
            recorder.served(0, MILLI, term);
        }

        assertThat(recorder.total().leaderChanges).isEqualTo(1);
    }

    @Test
    void phases_are_in_order_and_an_election_noticed_late_belongs_to_its_transfer() {
        recorder.phase(new Phase(Phase.Kind.TASK, "Check"), 0);
        served(5);
        for (int i = 1; i <= 3; i++) {
            host("h" + i, i * 100L);
            served(i * 100L + 5);
            recorder.phase(new Phase(Phase.Kind.TRANSFER, "h" + i), (i * 100L + 10) * MILLI);
            host("h" + i, i * 100L + 20);
            recorder.served((i * 100L + 30) * MILLI, (i * 100L + 31) * MILLI, i == 3 ? 2 : 1);
        }
        recorder.phase(new Phase(Phase.Kind.TASK, "Check"), 400 * MILLI);
        served(405);
        recorder.end(410 * MILLI);

        assertThat(recorder.byPhase())
                .extracting(result -> result.phase().key())
                .containsExactly("Check", "h1", "h2", "hand-over", "h3", "Check");
        assertThat(tally("hand-over").leaderChanges).isEqualTo(1);
        assertThat(tally("h1").nanos).isEqualTo(100 * MILLI);
        assertThat(tally("h3").nanos).isEqualTo(90 * MILLI);
    }

    @Test
    void formats_durations_and_counts() {
        assertThat(List.of(
                        AvailabilityText.count(1_240),
                        AvailabilityText.time(Duration.ofMillis(38)),
                        AvailabilityText.time(Duration.ofMillis(4_300)),
                        AvailabilityText.time(Duration.ofSeconds(12)),
                        AvailabilityText.time(Duration.ofSeconds(185))))
                .containsExactly("1,240", "38 ms", "4.3 s", "12 s", "3m 5s");
    }

    private void served(long millis) {
        recorder.served((millis - 1) * MILLI, millis * MILLI, 1);
    }

    private void host(String name, long millis) {
        recorder.phase(new Phase(Phase.Kind.HOST, name), millis * MILLI);
    }

    private PhaseStatistics tally(String phase) {
        return recorder.byPhase().stream()
                .filter(result -> result.phase().key().equals(phase))
                .findFirst()
                .orElseThrow()
                .statistics();
    }

    @Test
    void a_stalled_member_shows_although_every_probe_has_failed_over() {
        recorder.missed("h1", 0);
        recorder.served(0, 1_002 * MILLI, 1);
        recorder.waited("h2", 1_000 * MILLI, 1_002 * MILLI);
        recorder.waited("h1", 0, 6_300 * MILLI);
        recorder.answered("h1", 6_400 * MILLI, 6_401 * MILLI);
        recorder.end(7_000 * MILLI);

        SummaryTable table = AvailabilityText.table(recorder.total(), recorder.byPhase(), false, "writes");
        assertThat(recorder.total().errors).isZero();
        assertThat(table.rows().getFirst()).endsWith("6.3 s", "h1 stalled 6.3 s");
        assertThat(table.notes()).containsExactly("writes", "slowest answers: h1 6.3 s, h2 2 ms");
    }
}
