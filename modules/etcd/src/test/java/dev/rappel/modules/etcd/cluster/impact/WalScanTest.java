package dev.rappel.modules.etcd.cluster.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WalScanTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final long MB = 1_000_000;

    @Test
    void the_scan_starts_in_the_segment_that_holds_the_newest_snapshot() {
        WalScan scan = WalScan.parse("""
            snapshot 0000000000000010
            snapshot 0000000000000120
            segment 1 0000000000000000-0000000000000000.wal
            segment 20 0000000000000001-0000000000000100.wal
            segment 300 0000000000000002-0000000000000121.wal
            """, 0x130, 10_000);
        assertThat(scan).isEqualTo(new WalScan(0x120, 320, 0x10, 10_000));
    }

    @Test
    void without_a_snapshot_the_whole_log_is_read() {
        WalScan scan = WalScan.parse("""
            segment 1 0000000000000000-0000000000000000.wal
            segment 20 0000000000000001-0000000000000100.wal
            """, 300, 10_000);
        assertThat(scan).isEqualTo(new WalScan(0, 21, 300, 10_000));
    }

    @Test
    void a_short_scan_needs_no_entries() {
        assertThat(WalScan.emptyEntriesNeeded(List.of(new WalScan(0, 64 * MB, 500, 10_000)), SECOND))
                .isZero();
    }

    @Test
    void few_large_entries_are_passed_by_the_rest_of_the_snapshot_count() {
        assertThat(WalScan.emptyEntriesNeeded(List.of(new WalScan(0, 320 * MB, 300, 10_000)), SECOND))
                .isEqualTo(9_701);
    }

    @Test
    void a_member_that_has_just_written_its_snapshot_is_not_taken_to_the_next() {
        List<WalScan> members =
                List.of(new WalScan(0, 400 * MB, 99_000, 100_000), new WalScan(98_000, 64 * MB, 1_000, 100_000));
        assertThat(WalScan.emptyEntriesNeeded(members, SECOND)).isEqualTo(1_001);
    }

    @Test
    void appending_never_lengthens_the_longest_scan() {
        SplittableRandom random = new SplittableRandom(1);
        int appended = 0;
        for (int trial = 0; trial < 2_000; trial++) {
            List<WalScan> members = Stream.generate(() -> random.nextInt(100_000))
                    .limit(3)
                    .map(entries -> new WalScan(0, 64 * MB + (long) entries * random.nextInt(5_000), entries, 100_000))
                    .toList();
            long count = WalScan.emptyEntriesNeeded(members, SECOND);
            if (count > 0) {
                appended++;
                assertThat(count).isLessThanOrEqualTo(100_001);
                assertThat(WalScan.longestStall(members.stream()
                                .map(scan -> scan.afterEmptyEntries(count))
                                .toList()))
                        .isLessThan(WalScan.longestStall(members));
            }
        }
        assertThat(appended).isGreaterThan(1_000);
    }

    @Test
    void members_that_are_half_a_snapshot_count_apart_cannot_both_be_shortened() {
        List<WalScan> members =
                List.of(new WalScan(0, 460 * MB, 99_000, 100_000), new WalScan(50_000, 260 * MB, 49_000, 100_000));
        long count = WalScan.emptyEntriesNeeded(members, SECOND);
        assertThat(count).isEqualTo(51_001);
        assertThat(members).map(scan -> scan.needsSnapshotAfter(count, SECOND)).containsExactly(true, false);
    }

    @Test
    void one_segment_needs_no_snapshot_however_low_the_limit() {
        assertThat(new WalScan(0, 64 * MB, 500, 10_000).needsSnapshot(Duration.ZERO))
                .isFalse();
    }
}
