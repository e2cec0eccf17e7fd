package dev.rappel.modules.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rappel.engine.text.Failure;
import dev.rappel.testkit.TestCa;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("shell")
final class HttpConnectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int BODY_BYTES = 300_000;

    private final AtomicInteger dials = new AtomicInteger();
    private X509Certificate certificate;
    private HttpsServer server;

    @BeforeEach
    void startServer() throws Exception {
        TestCa.Identity identity = TestCa.selfSigned("member", Duration.ofHours(1));
        certificate = identity.chain().getFirst();
        SSLContext tls = identity.serverContext();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/metrics", exchange -> {
            if (exchange.getRequestURI().getQuery() != null) {
                exchange.getResponseHeaders().set("Connection", "close");
            }
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[BODY_BYTES]);
            exchange.close();
        });
        server.createContext("/silent", _ -> {});
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    private HttpConnection connect(String name) throws Exception {
        var tls = Optional.of(
                SslContextBuilder.forClient().trustManager(certificate).build());
        NettyBridge bridge = new NettyBridge(Optional.empty(), () -> {
            dials.incrementAndGet();
            try {
                return SocketChannel.open(server.getAddress());
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.FAILED, "cannot connect").cause(e);
            }
        });
        return new HttpConnection(
                bridge,
                new HttpConnection.Server(name, name, server.getAddress().getPort(), () -> tls),
                (_, why, cause) -> cause.orElseGet(() -> Failure.of(Failure.Kind.FAILED, why)),
                bridge::close);
    }

    @Test
    void reuses_the_connection_until_the_server_closes_it() throws Exception {
        try (HttpConnection http = connect("member")) {
            assertThat(http.get("/metrics", TIMEOUT)).hasSize(BODY_BYTES);
            assertThat(http.get("/metrics?close", TIMEOUT)).hasSize(BODY_BYTES);
            assertThat(dials).hasValue(1);
            assertThat(http.status("/missing", TIMEOUT)).isEqualTo(404);
            assertThat(dials).hasValue(2);
        }
    }

    @Test
    void recovers_from_a_timeout() throws Exception {
        try (HttpConnection http = connect("member")) {
            assertThatThrownBy(() -> http.get("/silent", Duration.ofMillis(500)))
                    .hasMessageContaining("timed out");
            assertThat(http.status("/metrics", TIMEOUT)).isEqualTo(200);
        }
    }

    @Test
    void rejects_a_certificate_for_another_name() throws Exception {
        try (HttpConnection http = connect("other")) {
            assertThatThrownBy(() -> http.get("/metrics", TIMEOUT)).hasMessageContaining("No name matching");
        }
    }

    @Test
    void reports_the_connection_error() throws Exception {
        try (HttpConnection http = connect("member")) {
            server.stop(0);
            assertThatThrownBy(() -> http.get("/metrics", TIMEOUT)).hasMessage("cannot connect");
        }
    }
}
