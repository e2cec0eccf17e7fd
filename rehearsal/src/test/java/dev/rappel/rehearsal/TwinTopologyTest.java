package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TwinTopologyTest {
    @Test
    void each_member_carries_its_address_and_reaches_the_others() {
        CapturedMember a = TestManifests.member("a", "198.51.100.1");
        CapturedMember b = TestManifests.member("b", "[2001:db8::2]");
        TwinTopology topology = new TwinTopology(TestManifests.manifest(a, b));

        assertThat(topology.blockers()).isEmpty();
        assertThat(topology.ownAddresses(a)).containsExactly(address("198.51.100.1"));
        assertThat(topology.remoteAddresses(a)).containsExactly(address("2001:db8::2"));
        assertThat(topology.clientEndpoint(a).outerPort()).isEqualTo(2379);
        assertThat(topology.clientEndpoint(b).outerPort()).isNotEqualTo(2379);
        assertThat(topology.productionAddresses()).containsExactly("198.51.100.1");
    }

    @Test
    void a_host_that_resolves_its_own_name_to_loopback_gets_the_address_that_the_others_see() {
        CapturedMember a = TestManifests.member(
                "a", "http://a:2380", "http://a:2379", Map.of("a", List.of("127.0.1.1"), "b", List.of("198.51.100.2")));
        CapturedMember b = TestManifests.member(
                "b", "http://b:2380", "http://b:2379", Map.of("a", List.of("198.51.100.1"), "b", List.of("127.0.1.1")));
        TwinTopology topology = new TwinTopology(TestManifests.manifest(a, b));

        assertThat(topology.ownAddresses(a)).containsExactly(address("198.51.100.1"));
        assertThat(topology.hostsFile(a).lines()).contains("127.0.1.1 a", "198.51.100.2 b");
    }

    @Test
    void a_member_that_advertises_a_load_balancer_is_reached_at_its_peer_address() {
        CapturedMember a = TestManifests.member("a", "http://198.51.100.1:2380", "http://198.51.100.9:2379", Map.of());
        CapturedMember b = TestManifests.member("b", "http://198.51.100.2:2380", "http://198.51.100.9:2379", Map.of());
        TwinTopology topology = new TwinTopology(TestManifests.manifest(a, b));

        assertThat(topology.clientEndpoint(a).url()).hasToString("http://198.51.100.1:2379");
        assertThat(topology.remoteAddresses(a)).containsExactly(address("198.51.100.2"));
    }

    @Test
    void members_that_share_a_host_are_blockers() {
        for (String host : List.of("127.0.0.1", "localhost", "198.51.100.1", "unresolved")) {
            Manifest manifest =
                    TestManifests.manifest(TestManifests.member("a", host), TestManifests.member("b", host));
            assertThat(new TwinTopology(manifest).blockers()).hasSize(2).allMatch(line -> line.contains("peer URL"));
        }
    }

    @Test
    void a_single_member_may_use_loopback_only() {
        CapturedMember only = TestManifests.member("a", "localhost");
        TwinTopology topology = new TwinTopology(TestManifests.manifest(only));

        assertThat(topology.blockers()).isEmpty();
        assertThat(topology.ownAddresses(only)).isEmpty();
        assertThat(topology.clientEndpoint(only).address()).isEqualTo(address("127.0.0.1"));
    }

    private static InetAddress address(String literal) {
        return InetAddress.ofLiteral(literal);
    }
}
