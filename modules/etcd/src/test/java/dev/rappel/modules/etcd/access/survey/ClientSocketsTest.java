package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

final class ClientSocketsTest {
    private static final String SOCKETS = """
        listening 010200C0:094B 00000000:0000
        listening 020200C0:094B 00000000:0000
        listening 0100007F:094D 00000000:0000
        own 010200C0:9C40 010200C0:094B
        own 010200C0:0016 090200C0:9C41
        """;

    private static ClientSockets of(String clients, String peers) throws Failure {
        return ClientSockets.of(KeywordLines.parse(SOCKETS), Endpoint.Url.allIn(clients), Endpoint.Url.allIn(peers));
    }

    @Test
    void a_peer_listener_on_the_client_port_is_left_out() throws Failure {
        ClientSockets sockets = of("http://192.0.2.1:2379", "http://192.0.2.2:2379");
        assertThat(sockets.listeners()).containsExactly(new ListeningSocket(InetAddress.ofLiteral("192.0.2.1"), 2379));
        assertThat(sockets.ownPorts()).containsExactly(40_000);
    }

    @Test
    void a_shared_port_is_left_out_if_a_name_hides_which_address_the_peers_use() throws Failure {
        assertThat(of("http://192.0.2.1:2379", "http://peer.example:2379").listeners())
                .isEmpty();
    }

    @Test
    void the_client_port_counts_at_the_present_address_although_the_files_name_the_next() throws Failure {
        assertThat(of("http://192.0.2.7:2379", "http://192.0.2.7:2380").listeners())
                .hasSize(2);
    }
}
