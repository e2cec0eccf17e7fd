package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.AcceptingHost;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.testkit.VirtualTimeHost;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class QuorumProbeTest {
    private final Reader member = new Reader();
    private Server server;

    /** A member that refuses every read, for a reason in etcd's words. */
    private static final class Reader extends KVGrpc.KVImplBase {
        private Status refusal = Status.OK;

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            answer.onError(refusal.asRuntimeException());
        }
    }

    @BeforeEach
    void up() throws Exception {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(member)
                .build()
                .start();
    }

    @AfterEach
    void down() {
        server.shutdownNow();
    }

    @Test
    void a_cluster_that_requires_authentication_counts_as_serving() throws Exception {
        member.refusal = Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty");
        assertThat(verdict()).isInstanceOf(GuardVerdict.Denied.class);
        member.refusal = Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");
        assertThat(verdict()).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void one_that_serves_is_stopped_only_if_that_hazard_is_accepted() throws Exception {
        member.refusal = Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");
        assertThat(verdict(new AcceptingHost("etcd-restore-newer-data"))).isInstanceOf(GuardVerdict.Denied.class);
        assertThat(verdict(new AcceptingHost("etcd-restore-while-serving"))).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void one_without_a_quorum_may_be_restored() throws Exception {
        member.refusal = Status.UNAVAILABLE.withDescription("etcdserver: no leader");
        assertThat(verdict()).isInstanceOf(GuardVerdict.Allowed.class);
    }

    @Test
    void an_error_that_is_not_understood_is_no_evidence() throws Exception {
        member.refusal = Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests");
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        GuardVerdict.Denied.class,
                        denied -> assertThat(denied.why()).contains("may still be serving", "too many requests"));
        member.refusal = Status.UNAVAILABLE.withDescription("etcdserver: leader changed");
        assertThat(verdict()).isInstanceOf(GuardVerdict.Denied.class);
    }

    @Test
    void a_running_member_that_refuses_or_drops_the_connection_may_be_serving() throws Exception {
        member.refusal = Status.UNAVAILABLE.withDescription("io exception");
        HostAccess host = running();
        assertThat(probe(host).finding()).isEqualTo(QuorumProbe.Finding.UNKNOWN);
        server.shutdownNow().awaitTermination();
        assertThat(probe(host).finding()).isEqualTo(QuorumProbe.Finding.UNKNOWN);
    }

    /** As when a restore is resumed right after a kill. */
    @Test
    void a_stopping_member_is_asked_until_it_has_stopped() throws Exception {
        VirtualTimeHost running = running();
        server.shutdownNow().awaitTermination();
        HostAccess stopping = new VirtualTimeHost() {
            private boolean exited;

            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                if (monotonicTime().toSeconds() < 7) {
                    return running.run(script);
                }
                String facts = exited ? "property MainPID=0\nproperty ActiveState=inactive" : "user 0\npid 7\nexited 7";
                exited = true;
                return new ScriptResult(0, facts, "");
            }
        };

        assertThat(QuorumProbe.at(stopping, MemberAccess.DEFAULTS, QuorumProbe.FULL_TIMEOUT)
                        .finding())
                .isEqualTo(QuorumProbe.Finding.LOST);
    }

    @Test
    void a_member_that_exits_during_every_query_is_no_evidence() throws Exception {
        HostAccess crashing = new VirtualTimeHost() {
            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, "user 0\npid 7\nexited 7", "");
            }
        };

        assertThat(probe(crashing).finding()).isEqualTo(QuorumProbe.Finding.UNKNOWN);
    }

    @Test
    void the_wording_of_a_failure_decides_nothing() {
        Failure failure = Failure.of(Failure.Kind.FAILED, "no read");
        assertThat(QuorumProbe.classify(failure.why("no answer in time"))).isEqualTo(QuorumProbe.Finding.UNKNOWN);
        assertThat(QuorumProbe.classify(failure.reason(MemberReason.NOT_RUNNING).why("etcdserver: permission denied")))
                .isEqualTo(QuorumProbe.Finding.LOST);
        assertThat(QuorumProbe.classify(failure.reason(RpcReason.TLS))).isEqualTo(QuorumProbe.Finding.UNKNOWN);
        assertThat(QuorumProbe.classify(failure.reason(RpcReason.TIMEOUT))).isEqualTo(QuorumProbe.Finding.LOST);
    }

    @Test
    void a_learner_may_be_stopped_but_does_not_show_that_the_quorum_is_lost() throws Exception {
        member.refusal = Status.UNAVAILABLE.withDescription("etcdserver: rpc not supported for learner");
        QuorumProbe learner = probe(running());
        QuorumProbe voter = new QuorumProbe("h2", QuorumProbe.Finding.LOST, "");
        assertThat(learner.allowsStop()).isTrue();
        assertThat(QuorumProbe.inconclusive(List.of(learner))).containsExactly(learner);
        assertThat(QuorumProbe.inconclusive(List.of(learner, voter))).isEmpty();
    }

    /** As with http:// for a member that has TLS, or with the port for other members. */
    @Test
    void one_that_is_asked_at_a_wrong_address_is_asked_at_its_own() throws Exception {
        member.refusal = Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty");
        try (var other = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                while (!other.isClosed()) {
                    try (var line = other.accept()) {
                        var _ = line.getInputStream().read();
                    } catch (IOException end) {
                        return;
                    }
                }
            });
            for (String wrong :
                    List.of("http://127.0.0.1:" + other.getLocalPort(), "127.0.0.1:" + other.getLocalPort())) {
                assertThat(QuorumProbe.at(running(), access(wrong), Duration.ofSeconds(9))
                                .finding())
                        .isEqualTo(QuorumProbe.Finding.SERVES);
            }
        }
    }

    /** A host whose systemd tells how the member runs. */
    private VirtualTimeHost running() {
        String url = "http://127.0.0.1:" + server.getPort();
        return new VirtualTimeHost() {
            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(
                        0, "pid 7\ncwd /\ncmdline etcd\ncmdline --listen-client-urls\ncmdline " + url + "\n", "");
            }
        };
    }

    private static MemberAccess access(String endpoint) {
        return new MemberAccess(
                "etcd",
                Optional.of(endpoint),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static QuorumProbe probe(HostAccess host) throws InterruptedException {
        return QuorumProbe.at(host, MemberAccess.DEFAULTS, Duration.ofSeconds(9));
    }

    private GuardVerdict verdict() throws Exception {
        return verdict(new VirtualTimeHost());
    }

    private GuardVerdict verdict(HostAccess host) throws Exception {
        MemberAccess access = access("http://127.0.0.1:" + server.getPort());
        RestoreArguments args = new RestoreArguments(
                Optional.of("s.db"), "", "", "", 0, "", false, false, false, Duration.ofSeconds(9), access);
        return new RestoreModule(TestMember.discovery(), new SnapshotReader(Path.of("unused")))
                .guard(host, ModuleCall.of(args), Act.quiet(Act.Kind.INTERRUPT, "etcd", "stop"));
    }
}
