package dev.rappel.modules.etcd.job.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.member.metrics.MemberMetrics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Network, disk or a busy machine: what is said to be slow. */
final class BottleneckTextTest {
    private static final String TRIPS = "etcd_network_peer_round_trip_time_seconds_%s{To=\"a\"}";

    /**
     * @param trip between members, in seconds
     * @param fsync the bucket that all writes to the log are in, in seconds
     */
    private static String verdict(double trip, double ping, String fsync, double late) {
        MemberMetrics metrics = new MemberMetrics(
                Map.of(
                        TRIPS.formatted("sum"),
                        trip * 20,
                        TRIPS.formatted("count"),
                        20.0,
                        "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"%s\"}".formatted(fsync),
                        100.0,
                        "etcd_server_heartbeat_send_failures_total",
                        late),
                7200);
        return BottleneckText.of(new MeasureModule.State(
                List.of(new MeasureModule.Measured("etcd1", metrics, metrics.network(ping), ElectionTimers.DEFAULTS))));
    }

    @Test
    void each_has_a_name() {
        assertThat(verdict(0.001, 1, "0.008", 9)).isEqualTo("network and disks are fast enough");
        assertThat(verdict(0.2, 190, "0.008", 0)).isEqualTo("the network is slow: a round trip takes 200 ms");
        assertThat(verdict(0.001, 1, "0.128", 900))
                .isEqualTo("the disk of etcd1 is slow: 1 % of the writes to the log take more than 64 ms\n"
                        + "longer timeouts do not fix a slow disk");
        assertThat(verdict(0.001, 1, "0.008", 900))
                .isEqualTo("etcd1 is overloaded: 450 late heartbeats per hour\n"
                        + "longer timeouts only mask an overloaded host");
        assertThat(verdict(0.2, 1, "0.008", 0))
                .contains("members are overloaded", "respond in 200 ms", "round trip is 1.0 ms");
    }
}
