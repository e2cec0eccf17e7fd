package dev.rappel.modules.etcd.member.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.testkit.TestCa;
import dev.rappel.testkit.VirtualTimeHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members h1 to h3, whose peer listeners are sockets of this test. */
final class PeerConnectionsTest {
    private final ServerSocket first = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    private final ServerSocket second = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    private final ServerSocket third = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
    private final Set<String> cannotCall = ConcurrentHashMap.newKeySet();
    private final Set<ServerSocket> refusing = ConcurrentHashMap.newKeySet();
    private final AtomicInteger refusedSessions = new AtomicInteger();
    private final AtomicInteger probes = new AtomicInteger();
    private final HostAccess host = host("h1", List.of(host("h2", List.of()), host("h3", List.of())));

    PeerConnectionsTest() throws IOException {}

    @BeforeEach
    void listen() {
        serve(first);
        serve(second);
        serve(third);
    }

    @AfterEach
    void close() throws IOException {
        first.close();
        second.close();
        third.close();
    }

    @Test
    void a_direction_that_has_stopped_working_fails() throws Exception {
        PeerConnections peers = working(host);
        peers.verify(host, Duration.ZERO, () -> state(2));
        refusing.add(first);
        assertThat(failure(peers, host)).isEqualTo("h2 → h1: connection closed");
        refusing.add(second);
        assertThat(failure(peers, host)).isEqualTo("h1 → h2, h2 → h1: connection closed");
    }

    @Test
    void a_direction_that_was_broken_before_is_ignored() throws Exception {
        refusing.add(first);
        PeerConnections peers = working(host);
        assertThatCode(() -> peers.verify(host, Duration.ZERO, () -> state(2))).doesNotThrowAnyException();
        assertThat(failure(PeerConnections.all(new Etcd(host, MemberAccess.DEFAULTS), state(2)), host))
                .startsWith("h2 → h1");
    }

    @Test
    void a_peer_that_has_died_meanwhile_is_ignored() throws Exception {
        PeerConnections peers = working(host);
        refusing.add(second);
        assertThatCode(() -> peers.verify(host, Duration.ZERO, () -> state(1))).doesNotThrowAnyException();
    }

    @Test
    void without_peers_in_the_play_the_own_host_calls() throws Exception {
        HostAccess alone = host("h1", List.of());
        PeerConnections peers = working(alone);
        refusing.add(first);
        assertThat(failure(peers, alone)).startsWith("h1 → h1");
    }

    @Test
    void a_connection_that_is_closed_after_the_tls_handshake_is_a_refusal() throws Exception {
        TestCa.Identity certificate = TestCa.selfSigned("member", Duration.ofDays(1));
        PemReader both = new PemReader("both.pem", certificate.key() + certificate.certificate() + certificate.key());
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "peer", both.privateKey(), new char[0], both.certificates().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        try (ServerSocket tls =
                context.getServerSocketFactory().createServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            serve(tls);
            PeerHandshake handshake = new PeerHandshake(both.certificates(), both.privateKey(), List.of());
            ListedMember peer = listed(2, "https", tls);
            assertThat(handshake.with(host, peer)).isEmpty();
            refusing.add(tls);
            assertThat(handshake.with(host, peer).map(PeerHandshake.Refusal::cause))
                    .contains(PeerHandshake.Cause.CLOSED);
        }
    }

    @Test
    void a_peer_that_accepts_or_opens_no_connection_is_isolated() throws Exception {
        assertThat(isolatedPeers(host)).isEmpty();
        refusing.add(second);
        assertThat(isolatedPeers(host)).singleElement().asString().contains("h1 → h2, h3 → h2");
        assertThat(isolatedPeers(host("h1", List.of())))
                .singleElement()
                .asString()
                .contains("h1 → h2");
        refusing.clear();
        cannotCall.add("h3");
        assertThat(isolatedPeers(host)).singleElement().asString().contains("h3 → h1, h3 → h2");
    }

    @Test
    void an_isolated_member_may_be_restarted_beside_another() throws Exception {
        refusing.addAll(List.of(first, second));
        assertThat(isolatedPeers(host)).isEmpty();
        assertThat(isolatedPeers(host("h1", List.of()))).isEmpty();
        assertThat(PeerConnections.isolatedVoters(new Etcd(host, MemberAccess.DEFAULTS), state(3)))
                .map(ClusterProblem::who)
                .contains("h1", "h2");
    }

    @Test
    void probes_that_fail_everywhere_prove_nothing() throws Exception {
        refusing.addAll(List.of(first, second, third));
        assertThat(PeerConnections.isolatedVoters(new Etcd(host, MemberAccess.DEFAULTS), state(3)))
                .isEmpty();
    }

    private List<String> isolatedPeers(HostAccess on) throws Exception {
        return PeerConnections.working(new Etcd(on, MemberAccess.DEFAULTS), state(3)).isolatedPeers(on).stream()
                .map(ClusterProblem::seen)
                .toList();
    }

    private PeerConnections working(HostAccess on) throws Exception {
        return PeerConnections.working(new Etcd(on, MemberAccess.DEFAULTS), state(2));
    }

    private String failure(PeerConnections peers, HostAccess on) {
        return assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> peers.verify(on, Duration.ZERO, () -> state(2)))
                .actual()
                .why();
    }

    private ClusterState state(int answering) {
        List<ListedMember> members =
                List.of(listed(1, "http", first), listed(2, "http", second), listed(3, "http", third));
        return new ClusterState(
                members.stream()
                        .limit(answering)
                        .<MemberReport>map(member -> new MemberReport.Answered(
                                member.name(),
                                StatusBuilder.member(member.id())
                                        .cluster(9)
                                        .revision(1)
                                        .build(),
                                "3.6.0",
                                members,
                                List.of(),
                                Optional.empty()))
                        .toList(),
                Map.of());
    }

    private static ListedMember listed(int id, String scheme, ServerSocket listener) {
        return new ListedMember(
                id, "h" + id, List.of(scheme + "://127.0.0.1:" + listener.getLocalPort()), List.of(), false);
    }

    private void serve(ServerSocket listener) {
        Thread.ofVirtual().start(() -> {
            while (!listener.isClosed()) {
                try (Socket socket = listener.accept()) {
                    var _ = new BufferedReader(
                                    new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                            .readLine();
                    if (!refusing.contains(listener)) {
                        socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    }
                } catch (IOException closed) {
                    // The probe or the test has ended.
                }
            }
        });
    }

    private HostAccess host(String name, List<HostAccess> others) {
        return new VirtualTimeHost() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public List<HostAccess> partitionHosts() {
                return Stream.concat(Stream.of(this), others.stream()).toList();
            }

            @Override
            public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
                probes.incrementAndGet();
                if (name.equals("h2") && refusedSessions.getAndDecrement() > 0) {
                    throw Failure.of(Failure.Kind.FAILED, "cannot connect").reason(PortReason.NO_SESSION);
                }
                if (cannotCall.contains(name)) {
                    throw Failure.of(Failure.Kind.FAILED, "cannot connect").why("no route");
                }
                return super.connect(address, port, deadline);
            }
        };
    }

    @Test
    void a_restart_must_repair_an_isolated_member() throws Exception {
        refusing.addAll(List.of(first, second));
        PeerConnections peers = PeerConnections.beforeRestart(new Etcd(host, MemberAccess.DEFAULTS), state(3));
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> peers.verify(host, Duration.ZERO, () -> state(3)))
                .satisfies(failure -> assertThat(failure.why()).isEqualTo("h2 → h1: connection closed"));
        refusing.remove(first);
        assertThatCode(() -> peers.verify(host, Duration.ZERO, () -> state(3))).doesNotThrowAnyException();
    }

    @Test
    void a_restart_need_not_repair_probes_that_prove_nothing() throws Exception {
        refusing.add(first);
        HostAccess alone = host("h1", List.of());
        assertThatCode(() -> PeerConnections.beforeRestart(new Etcd(alone, MemberAccess.DEFAULTS), state(3))
                        .verify(alone, Duration.ZERO, () -> state(3)))
                .doesNotThrowAnyException();
        refusing.addAll(List.of(second, third));
        assertThatCode(() -> PeerConnections.beforeRestart(new Etcd(host, MemberAccess.DEFAULTS), state(3))
                        .verify(host, Duration.ZERO, () -> state(3)))
                .doesNotThrowAnyException();
    }

    @Test
    void each_connection_is_probed_once_before_a_restart() throws Exception {
        refusing.add(second);
        assertThat(PeerConnections.beforeRestart(new Etcd(host, MemberAccess.DEFAULTS), state(3))
                        .isolatedPeers(host))
                .hasSize(1);
        assertThat(probes).hasValue(6);
    }

    @Test
    void a_started_member_must_not_be_isolated_unless_the_cluster_needs_its_vote() throws Exception {
        verifyStart(state(3));
        refusing.add(first);
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> verifyStart(state(3)))
                .satisfies(failure -> assertThat(failure.why()).startsWith("h2 → h1, h3 → h1"));
        assertThatCode(() -> verifyStart(state(2))).doesNotThrowAnyException();
        refusing.add(second);
        assertThatCode(() -> verifyStart(state(3))).doesNotThrowAnyException();
    }

    private void verifyStart(ClusterState state) throws Exception {
        PeerConnections.afterStart(new Etcd(host, MemberAccess.DEFAULTS), state)
                .verify(host, Duration.ZERO, () -> state);
    }

    @Test
    void a_lack_of_ssh_sessions_is_retried_and_never_blamed_on_the_member() throws Exception {
        refusedSessions.set(2);
        assertThat(PeerConnections.all(new Etcd(host, MemberAccess.DEFAULTS), state(3))
                        .allWork(host))
                .isTrue();

        refusedSessions.set(3);
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> PeerConnections.isolatedVoters(new Etcd(host, MemberAccess.DEFAULTS), state(3)))
                .satisfies(failure ->
                        assertThat(failure.help()).contains("MaxSessions").doesNotContain("firewall"));
    }
}
