package dev.rappel.modules.etcd.member.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The numbers that a member counts. */
final class MemberMetricsTest {
    private static String text(int quick, int slow) {
        return """
            # HELP etcd_disk_wal_fsync_duration_seconds The latency distributions of fsync called by WAL.
            # TYPE etcd_disk_wal_fsync_duration_seconds histogram
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} %d
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.128"} %d
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %d
            etcd_disk_wal_fsync_duration_seconds_count %d
            etcd_network_peer_round_trip_time_seconds_sum{To="a"} 1.0
            etcd_network_peer_round_trip_time_seconds_count{To="a"} 20
            etcd_network_peer_round_trip_time_seconds_sum{To="b"} 0.01
            etcd_network_peer_round_trip_time_seconds_count{To="b"} 20
            etcd_server_heartbeat_send_failures_total 30
            process_start_time_seconds 0
            """.formatted(quick, quick + slow, quick + slow, quick + slow);
    }

    @Test
    void the_slowest_peer_and_the_99th_percentile_count() {
        MemberMetrics metrics = MemberMetrics.parse(text(980, 20), 7200);
        assertThat(metrics.roundTrip()).isEqualTo(50);
        assertThat(metrics.fsync()).isEqualTo(128);
        assertThat(metrics.lateHeartbeats()).isEqualTo(15);
        assertThat(metrics.knowsRoundTrips()).isTrue();
        assertThat(metrics.commit()).isZero();
    }

    @Test
    void only_what_came_since_an_earlier_reading_counts() {
        MemberMetrics earlier = MemberMetrics.parse(text(980, 20), 7200);
        assertThat(MemberMetrics.parse(text(2000, 20), 7300).since(earlier).fsync())
                .isEqualTo(1);
        assertThat(MemberMetrics.parse(text(2000, 20), 7300).since(earlier).knowsRoundTrips())
                .isFalse();
        assertThat(MemberMetrics.parse(text(10, 10), 7300).since(earlier).fsync())
                .isEqualTo(128);
    }
}
