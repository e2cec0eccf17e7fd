package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.testkit.VirtualTimeHost;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeerContactTest {
    private static final ListedMember PEER = new ListedMember(0xab, "m2", List.of(), List.of(), false);

    @Test
    void a_member_that_sends_is_heard_although_it_refuses_connections() throws Exception {
        assertThat(heard(metrics(0, "1.2e+06"), metrics(0, "1.200058e+06"))).isTrue();
    }

    @Test
    void a_stopped_member_is_not_heard() throws Exception {
        assertThat(heard(metrics(0, "5"), metrics(0, "5"))).isFalse();
        assertThat(heard("", "")).isFalse();
    }

    @Test
    void a_dead_host_is_lost_once_its_streams_time_out() throws Exception {
        assertThat(heard(metrics(1, "5"), metrics(1, "5"), metrics(1, "5"), metrics(0, "5")))
                .isFalse();
    }

    @Test
    void a_member_that_stays_connected_is_heard() throws Exception {
        assertThat(heard(metrics(1, "5"), metrics(1, "5"), metrics(1, "5"), metrics(1, "5")))
                .isTrue();
    }

    private static boolean heard(String... samples) throws Exception {
        Iterator<String> next = List.of(samples).iterator();
        HostAccess host = new VirtualTimeHost();
        return PeerContact.findHeard(host, () -> Map.of("h1", next.next()), List.of(PEER), Duration.ofSeconds(3))
                .isPresent();
    }

    private static String metrics(int active, String bytes) {
        return """
            etcd_network_active_peers{Local="1",Remote="ab"} %d
            etcd_network_active_peers{Local="1",Remote="abc"} 1
            etcd_network_peer_received_bytes_total{From="ab"} %s
            """.formatted(active, bytes);
    }
}
