package dev.rappel.engine.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.ssh.config.SourceAddress;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LowLatencySocketTest {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    @Test
    void an_unreachable_address_falls_back_to_the_next() throws Exception {
        // Linux knows no way to a group for TCP, and sends nothing.
        InetAddress nowhere = InetAddress.getByName("224.0.0.1");
        InetAddress here = InetAddress.getLoopbackAddress();
        int port;
        try (ServerSocket server = new ServerSocket(0, 5, here)) {
            port = server.getLocalPort();
            for (List<InetAddress> both : List.of(List.of(nowhere, here), List.of(here, nowhere))) {
                try (LowLatencySocket socket = LowLatencySocket.toFirst(both, port, LIMIT, SourceAddress.ANY)) {
                    assertThat(socket.getInetAddress()).isEqualTo(here);
                }
            }
        }
        for (List<InetAddress> both : List.of(List.of(nowhere, here), List.of(here, nowhere))) {
            assertThatThrownBy(() -> LowLatencySocket.toFirst(both, port, LIMIT, SourceAddress.ANY))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("refused");
        }
    }

    @Test
    void a_connection_comes_from_the_address_that_is_named() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        SourceAddress second = from("127.0.0.2");
        try (ServerSocket server = new ServerSocket(0, 5, here);
                LowLatencySocket _ = LowLatencySocket.toFirst(List.of(here), server.getLocalPort(), LIMIT, second);
                Socket seen = server.accept()) {
            assertThat(seen.getInetAddress()).isEqualTo(InetAddress.getByName("127.0.0.2"));

            // An address for documentation, which no machine has.
            for (SourceAddress missing : List.of(from("192.0.2.1"), from("::1"))) {
                assertThatThrownBy(() -> LowLatencySocket.toFirst(List.of(here), server.getLocalPort(), LIMIT, missing))
                        .isInstanceOf(SourceAddress.Missing.class)
                        .hasMessageStartingWith(
                                "BindAddress " + missing.address().orElseThrow());
            }
        }
    }

    @Test
    void the_address_of_an_interface_has_the_family_of_the_host() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        SourceAddress loopback = new SourceAddress(SourceAddress.Family.IPV4, Optional.empty(), Optional.of("lo"));
        try (ServerSocket server = new ServerSocket(0, 5, here);
                LowLatencySocket _ = LowLatencySocket.toFirst(List.of(here), server.getLocalPort(), LIMIT, loopback);
                Socket seen = server.accept()) {
            assertThat(seen.getInetAddress()).isEqualTo(here);
        }
        InetAddress six = InetAddress.getByName("2001:db8::1");
        assertThat(loopback.reachable(new InetAddress[] {six, here})).containsExactly(here);
    }

    private static SourceAddress from(String address) {
        return new SourceAddress(SourceAddress.Family.ANY, Optional.of(address), Optional.empty());
    }
}
