package dev.rappel.modules.etcd.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

final class RevisionReadingsTest {
    private static final List<MemberReport.Answered> MEMBERS =
            ClusterStates.cluster(2, 1).answered();

    @Test
    void a_member_that_lags_has_not_diverged() {
        assertThat(differ(idle(22, 100, 8), idle(2, 80, 8))).isFalse();
    }

    @Test
    void a_lower_revision_at_the_same_or_a_later_index_is_a_difference() {
        assertThat(differ(idle(22, 100, 8), idle(21, 100, 8))).isTrue();
        assertThat(differ(idle(21, 105, 8), idle(22, 100, 8))).isTrue();
    }

    @Test
    void a_difference_must_be_confirmed() {
        int readings = RevisionReadings.CONFIRMATIONS;
        assertThat(differ(idle(22, 100, readings), idle(2, 100, readings))).isFalse();
        assertThat(differ(idle(22, 100, readings + 1), idle(2, 100, readings + 1)))
                .isTrue();
    }

    @Test
    void a_member_that_is_stalled_between_a_write_and_its_applied_index_has_not_diverged() {
        assertThat(differ(Collections.nCopies(8, Comparisons.status(23, 100, 101)), idle(22, 100, 8)))
                .isFalse();
    }

    @Test
    void torn_readings_under_load_prove_nothing_but_missing_writes_are_found() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            assertThat(differ(busy(random, 0), busy(random, 0))).isFalse();
            assertThat(differ(busy(random, 0), busy(random, 50))).isTrue();
        }
    }

    private static List<MemberStatus> idle(long revision, long index, int readings) {
        return Collections.nCopies(readings, Comparisons.status(revision, index, index));
    }

    /** Every log entry is a write, and the member goes on applying between the two reads of one status. */
    private static List<MemberStatus> busy(Random random, long missing) {
        List<MemberStatus> statuses = new ArrayList<>();
        long index = 1_000;
        for (int i = 0; i < 8; i++) {
            long first = Math.max(index, 1_000 + 4 * i) + random.nextInt(2);
            index = first + random.nextInt(3);
            statuses.add(
                    random.nextBoolean()
                            ? Comparisons.status(first - missing, index, index)
                            : Comparisons.status(index - missing, first, first));
        }
        return statuses;
    }

    private static boolean differ(List<MemberStatus> first, List<MemberStatus> second) {
        SequencedMap<MemberReport.Answered, List<MemberStatus>> readings = new LinkedHashMap<>();
        readings.put(MEMBERS.getFirst(), first);
        readings.put(MEMBERS.getLast(), second);
        return new RevisionReadings(readings).groups().size() > 1;
    }
}
