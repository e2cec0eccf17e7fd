package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import org.junit.jupiter.api.Test;

final class RemovedMetricsTest {
    private static RemovedMetrics between(int from, int to) {
        return RemovedMetrics.between(new MinorVersion(3, from), new MinorVersion(3, to));
    }

    @Test
    void the_step_to_3_6_removes_exactly_what_its_guide_lists() {
        assertThat(between(7, 6).names())
                .containsExactlyInAnyOrder(
                        "etcd_server_request_duration_seconds",
                        "etcd_debugging_server_watch_send_loop_control_stream_duration_seconds",
                        "etcd_debugging_server_watch_send_loop_progress_duration_seconds",
                        "etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds",
                        "etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds");
    }

    @Test
    void the_step_to_3_4_removes_more_than_its_guide_lists() {
        assertThat(between(5, 4).names())
                .containsExactly(
                        "etcd_debugging_mvcc_db_compaction_last",
                        "etcd_disk_wal_write_duration_seconds",
                        "etcd_server_apply_duration_seconds");
    }

    @Test
    void a_group_becomes_a_pattern_only_if_none_of_it_remains() {
        assertThat(between(7, 6).patterns())
                .containsExactly("etcd_debugging_server_watch_send_loop_* (4)", "etcd_server_request_duration_seconds");
        assertThat(between(4, 5).patterns()).hasSize(4).allMatch(name -> name.matches("etcd_debugging_mvcc_\\w+"));
    }

    @Test
    void there_is_no_notice_if_nothing_is_removed_or_known() {
        assertThat(between(6, 7).note()).isEmpty();
        assertThat(between(6, 6).note()).isEmpty();
        assertThat(between(7, 8).note()).isEmpty();
    }
}
