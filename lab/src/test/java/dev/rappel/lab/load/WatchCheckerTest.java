package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.load.WatchChecker.Write;
import dev.rappel.lab.load.WatchFault.Kind;
import dev.rappel.lab.load.WatchReport.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WatchCheckerTest {
    private final WatchChecker checker = new WatchChecker(0, 10);

    @Test
    void an_event_may_arrive_before_or_after_its_acknowledgement() {
        checker.acknowledged(write(11), 100);
        assertThat(checker.isBehind()).isTrue();
        checker.delivered(write(11), 130);
        checker.delivered(write(12), 140);
        checker.acknowledged(write(12), 900);

        assertThat(checker.isBehind()).isFalse();
        assertThat(checker.nextRevision()).isEqualTo(13);
        assertThat(checker.report().verdict()).isEqualTo(Verdict.COMPLETE);
        assertThat(checker.report().verified()).isEqualTo(2);
        assertThat(checker.report().longestDelay()).isEqualTo(Duration.ofNanos(30));
    }

    @Test
    void failed_writes_and_revisions_of_other_keys_are_not_faults() {
        acknowledge(11, 2_000_000_000);
        deliver(11, 12, 2_000_000_000);

        assertThat(checker.report().verdict()).isEqualTo(Verdict.COMPLETE);
    }

    @Test
    void a_skipped_write_is_missed_even_if_it_is_acknowledged_later() {
        acknowledge(11, 12, 14);
        deliver(11, 14);
        acknowledge(13);

        assertFaults(fault(Kind.MISSED, 12), fault(Kind.MISSED, 13));
    }

    @Test
    void an_event_with_another_value_does_not_count() {
        acknowledge(11);
        checker.delivered(new Write(11, "key11", 7), 0);

        assertFaults(fault(Kind.MISSED, 11));
    }

    @Test
    void a_repeated_event_is_a_duplicate() {
        acknowledge(11, 12);
        deliver(11, 12, 11, 12);

        assertFaults(fault(Kind.DUPLICATE, 11), fault(Kind.DUPLICATE, 12));
    }

    @Test
    void a_late_event_is_out_of_order_but_not_missed() {
        acknowledge(11, 12);
        deliver(12, 11);

        assertFaults(fault(Kind.OUT_OF_ORDER, 11));
        assertThat(checker.nextRevision()).isEqualTo(13);
    }

    @Test
    void a_write_is_missed_if_a_restore_has_lowered_the_revision() {
        acknowledge(11, 12);
        deliver(11, 12);
        checker.acknowledged(new Write(11, "other", 1), 0);

        assertFaults(new WatchFault(0, Kind.MISSED, 11, "other"));
    }

    @Test
    void compacted_writes_are_reported_as_unchecked() {
        acknowledge(11, 12, 13, 14);
        deliver(11);
        checker.compacted(14);
        assertThat(checker.nextRevision()).isEqualTo(14);
        deliver(14);

        WatchReport report = checker.report();
        assertThat(report.verdict()).isEqualTo(Verdict.COMPACTED);
        assertThat(report.summary()).isEqualTo("1 watch cancellation by compaction: 2 events could not be checked");
        assertThat(report.ok()).isTrue();
    }

    @Test
    void a_compaction_excuses_no_other_gap() {
        acknowledge(11, 12, 13, 14, 15);
        deliver(12);
        checker.compacted(14);
        deliver(15);

        assertFaults(fault(Kind.MISSED, 11), fault(Kind.MISSED, 14));
    }

    @Test
    void a_watch_without_writes_or_one_that_is_behind_proves_nothing() {
        assertThat(checker.report().verdict()).isEqualTo(Verdict.UNPROVEN);
        acknowledge(11, 12);
        deliver(11);

        assertThat(checker.report().verdict()).isEqualTo(Verdict.UNPROVEN);
        assertThat(checker.report().undelivered()).isEqualTo(1);
        assertThat(checker.report().ok()).isFalse();
    }

    @Test
    void one_faulty_watch_decides_the_verdict_and_all_faults_are_counted() {
        acknowledge(11);
        deliver(11);
        WatchReport sound = checker.report();
        for (int i = 0; i < 500; i++) {
            deliver(11);
        }

        WatchReport sum = WatchReport.sum(List.of(sound, checker.report()));
        assertThat(sum.verdict()).isEqualTo(Verdict.FAULTY);
        assertThat(sum.faultCount()).isEqualTo(500);
        assertThat(sum.faults()).hasSize(100);
    }

    private void assertFaults(WatchFault... faults) {
        WatchReport report = checker.report();
        assertThat(report.faults()).containsExactly(faults);
        assertThat(report.verdict()).isEqualTo(Verdict.FAULTY);
        assertThat(report.ok()).isFalse();
    }

    private void acknowledge(long... revisions) {
        for (long revision : revisions) {
            checker.acknowledged(write(revision), 0);
        }
    }

    private void deliver(long... revisions) {
        for (long revision : revisions) {
            checker.delivered(write(revision), 0);
        }
    }

    private static Write write(long revision) {
        return new Write(revision, "key" + revision, 1);
    }

    private static WatchFault fault(Kind kind, long revision) {
        return new WatchFault(0, kind, revision, "key" + revision);
    }
}
