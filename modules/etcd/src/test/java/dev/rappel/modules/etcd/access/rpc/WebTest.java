package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rappel.testkit.LocalHost;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A member with {@code listen-client-http-urls} answers nothing but gRPC at its other addresses.
 */
final class WebTest {
    private static final byte[] VERSION =
            "{\"etcdserver\":\"3.6.14\",\"etcdcluster\":\"3.6.0\"}".getBytes(StandardCharsets.UTF_8);

    @Test
    void the_clusters_version_is_asked_where_the_member_answers_such_requests() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        HttpServer web = HttpServer.create(new InetSocketAddress(here, 0), 0);
        web.createContext("/version", exchange -> {
            exchange.sendResponseHeaders(200, VERSION.length);
            exchange.getResponseBody().write(VERSION);
            exchange.close();
        });
        web.start();
        try (ServerSocket grpc = new ServerSocket(0, 5, here);
                EtcdClient rpc = EtcdClient.open(
                        new LocalHost(),
                        at(grpc.getLocalPort(), Optional.of(at(web.getAddress().getPort()))),
                        Optional.empty())) {
            assertThat(rpc.clusterVersion()).isEqualTo("3.6.0");
        } finally {
            web.stop(0);
        }
    }

    private static Endpoint at(int port) {
        return at(port, Optional.empty());
    }

    private static Endpoint at(int port, Optional<Endpoint> web) {
        return new Endpoint("127.0.0.1", port, "127.0.0.1", Optional.empty(), web);
    }
}
