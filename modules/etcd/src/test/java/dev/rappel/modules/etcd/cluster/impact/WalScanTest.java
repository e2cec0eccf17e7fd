package dev.rappel.modules.etcd.cluster.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
            """, status("3.7.1", 0x130), MemberTuning.DEFAULTS);
        assertThat(scan).isEqualTo(new WalScan(0x120, 320, 0x10, 10_000));
    }

    @Test
    void without_a_snapshot_the_whole_log_is_read() {
        WalScan scan = WalScan.parse("""
            segment 1 0000000000000000-0000000000000000.wal
            segment 20 0000000000000001-0000000000000100.wal
            """, status("3.7.1", 300), MemberTuning.DEFAULTS);
        assertThat(scan).isEqualTo(new WalScan(0, 21, 300, 10_000));
    }

    private static MemberStatus status(String version, long applied) {
        return StatusBuilder.member(1).version(version).raftApplied(applied).build();
    }

    /** The last raft snapshot is in the last segment. */
    private static WalScan ofSegments(String version, int count, String maxWals) {
        String segments = IntStream.range(0, count)
                .mapToObj(number -> "segment 64000000 %016x-%016x.wal\n".formatted(number, number * 100))
                .collect(Collectors.joining());
        return WalScan.parse(
                "snapshot %016x\n".formatted(count * 100) + segments,
                status(version, count * 100L),
                MemberTuning.of(Map.of("max-wals", maxWals)));
    }

    @ParameterizedTest
    @CsvSource({
        "3.7.1,  5,  5, 640, false, false",
        "3.6.18, 5,  5, 640, false, false",
        "3.7.2,  5,  5, 1920, false, false",
        "3.7.5,  8,  5, 2880, true, false",
        "3.7.5,  20, 0, 6720, false, true"
    })
    void from_3_7_2_all_segments_count(
            String version, int count, String maxWals, long millis, boolean waits, boolean harms) {
        WalScan scan = ofSegments(version, count, maxWals);

        assertThat(scan.stall()).hasMillis(millis);
        assertThat(scan.needsSnapshot(SECOND)).isFalse();
        assertThat(scan.needsPurge(SECOND)).isEqualTo(waits);
        assertThat(scan.retainsTooMuch(Duration.ofSeconds(5))).isEqualTo(harms);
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
