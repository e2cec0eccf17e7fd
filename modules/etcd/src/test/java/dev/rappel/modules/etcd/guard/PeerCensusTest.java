package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only host of a play, whose member cannot be queried and has no {@code initial-cluster}. */
final class PeerCensusTest {
    private static final int PID = 70;

    private final HttpServer peerPort =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 9);
    private final String running = "http://127.0.0.1:" + peerPort.getAddress().getPort();
    private final String stopped = "http://stopped.invalid:2380";
    private final FakeProcessHost host;

    PeerCensusTest(@TempDir Path root) throws IOException {
        host = new FakeProcessHost(root) {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return script.text().contains("/environ")
                        ? new ScriptResult(
                                0,
                                "pid 70\ncwd /\ncmdline etcd\ncmdline --name=m0\ncmdline --listen-peer-urls=" + running
                                        + "\n",
                                "")
                        : super.run(script);
            }

            @Override
            public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
                if (port != peerPort.getAddress().getPort()) {
                    throw Failure.of(Failure.Kind.FAILED, "cannot connect").reason(PortReason.CONNECTION_REFUSED);
                }
                return failingToClose(super.connect(address, port, deadline));
            }
        };
        host.runningService("etcd", "/usr/bin/etcd");
        host.process(PID, "etcd", "/system.slice/etcd.service");
        peerPort.start();
    }

    /** Closing TLS writes an alert, which fails if the member has already closed the connection. */
    private static ByteChannel failingToClose(ByteChannel channel) {
        return new ByteChannel() {
            @Override
            public int read(ByteBuffer into) throws IOException {
                return channel.read(into);
            }

            @Override
            public int write(ByteBuffer from) throws IOException {
                return channel.write(from);
            }

            @Override
            public boolean isOpen() {
                return channel.isOpen();
            }

            @Override
            public void close() throws IOException {
                channel.close();
                throw new ClosedChannelException();
            }
        };
    }

    @AfterEach
    void stop() {
        peerPort.stop(0);
    }

    private void peerPortLists(String... urls) {
        byte[] body = IntStream.range(0, urls.length)
                .mapToObj(i -> "{\"id\":1844674407370955161%d,\"peerURLs\":[\"%s\"],\"name\":\"m%d\"}"
                        .formatted(i, urls[i], i))
                .collect(Collectors.joining(",", "[", "]\n"))
                .getBytes(StandardCharsets.UTF_8);
        peerPort.createContext("/members", exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    private GuardVerdict verdict() throws Exception {
        return UnqueriedClusterRules.evaluate(
                PeerCensus.take(new Etcd(host, MemberAccess.DEFAULTS), new ClusterState(List.of(), Map.of())),
                new ServiceMember.Situation(ServiceMember.Purpose.ACT, true, List.of(), List.of()),
                new UnqueriedClusterRules.Cause("", "", false));
    }

    @Test
    void a_stopped_peer_is_found_through_the_peer_port() throws Exception {
        peerPortLists(running, running, stopped);
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).endsWith("not running: m2"));
    }

    @Test
    void running_peers_leave_only_the_hazard() throws Exception {
        peerPortLists(running, running, running);
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        GuardVerdict.Allowed.class,
                        allowed -> assertThat(allowed.notices().hazards()).hasSize(1));
    }

    @Test
    void the_only_listed_member_may_be_restarted() throws Exception {
        peerPortLists(running);
        assertThat(verdict()).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    @Tag("shell")
    void without_a_list_only_a_member_that_has_dialed_no_peer_may_be_restarted() throws Exception {
        assertThat(verdict()).as("sockets not visible").isInstanceOf(GuardVerdict.Denied.class);

        host.socket(PID, 2379, 0);
        host.socket(PID, 2379, 40_001); // a client
        host.socket(PID, 40_002, 2379); // both ends of the gRPC gateway's connection
        host.socket(PID, 2379, 40_002);
        assertThat(verdict()).isInstanceOf(GuardVerdict.Allowed.class);

        host.socket(PID, 40_003, 2380);
        assertThat(verdict()).isInstanceOf(GuardVerdict.Denied.class);
    }
}
