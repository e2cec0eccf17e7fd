package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.job.restore.ExcludedMemberProbe.Finding;
import dev.rappel.testkit.LocalHost;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ExcludedHostCheckTest {
    private static final String STOPPED = "property LoadState=loaded\nuser 0\n"
            + TestMember.unit(
                    "[Service]\nExecStart=/usr/bin/etcd --name b --initial-advertise-peer-urls http://b:2380\n")
            + "\nbinary etcd 00 3.6.14 - /usr/bin/etcd\n";
    private static final String RUNNING = STOPPED
            + "pid 7\nexe /usr/bin/etcd\ncmdline /usr/bin/etcd\ncmdline --initial-advertise-peer-urls=http://b:2380\n";

    private final MemberToRestore a = RestoreFixtures.host("a", RestoreFixtures.data("c1", Set.of(), 9, "a", "b"));
    /** SSH and the peers use different networks. */
    private final Map<String, String> inventory = Map.of("host-b", "ssh-b");

    private volatile String readError = "etcdserver: user name is empty";
    private Server server;

    @BeforeEach
    void up() throws Exception {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
                        answer.onError(Status.INVALID_ARGUMENT
                                .withDescription(readError)
                                .asRuntimeException());
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void down() {
        server.shutdownNow();
    }

    @Test
    void a_member_that_serves_behind_a_firewall_blocks() throws Exception {
        for (Finding seen : List.of(Finding.REFUSED, Finding.UNREACHABLE)) {
            assertThat(refine(seen, reaching(RUNNING))).singleElement().satisfies(probe -> {
                assertThat(probe.finding()).isEqualTo(Finding.SERVES);
                assertThat(probe.problem(List.of(a))).isPresent();
            });
        }
    }

    @Test
    void its_own_host_shows_that_a_member_does_not_serve() throws Exception {
        assertThat(refine(Finding.NOT_PROBED, reaching(STOPPED)))
                .map(ExcludedMemberProbe::finding)
                .containsExactly(Finding.STOPPED);
        readError = "etcdserver: no leader";
        assertThat(refine(Finding.UNREACHABLE, reaching(RUNNING)))
                .map(ExcludedMemberProbe::finding)
                .containsExactly(Finding.NO_QUORUM);
    }

    @Test
    void a_stopped_unit_does_not_explain_an_open_port() throws Exception {
        assertThat(refine(Finding.UNKNOWN, reaching(STOPPED)))
                .allMatch(probe -> probe.finding() == Finding.UNKNOWN)
                .hasSize(2);
    }

    @Test
    void a_lost_or_reinstalled_host_does_not_block() throws Exception {
        for (HostAccess from : List.of(new LocalHost(), reaching("property LoadState=not-found\nuser 0\n"))) {
            assertThat(refine(Finding.UNREACHABLE, from))
                    .allMatch(probe -> probe.finding() == Finding.UNREACHABLE)
                    .hasSize(2);
        }
    }

    private List<ExcludedMemberProbe> refine(Finding seen, HostAccess from) throws Exception {
        List<ExcludedMemberProbe> probes = ExcludedMember.of(List.of(a), a.inCluster(), List.of(), inventory).stream()
                .map(member -> ExcludedMemberProbe.withoutStatus(member, seen, ""))
                .toList();
        return new ExcludedHostCheck(
                        TestMember.discovery(), a, MemberAccess.DEFAULTS, _ -> false, Duration.ofSeconds(30))
                .refine(probes, from, inventory);
    }

    /** A restored host from which the excluded host, with this output of discovery, can be reached. */
    private HostAccess reaching(String discovered) {
        String options = "pid 7\ncwd /\ncmdline etcd\ncmdline --listen-client-urls\ncmdline http://127.0.0.1:"
                + server.getPort() + "\n";
        return new LocalHost() {
            @Override
            public HostAccess excludedHost(String name, Duration connectTimeout) {
                return this;
            }

            @Override
            public ScriptResult run(Script script) {
                return new ScriptResult(0, script.text().equals(ProbeScripts.PROCESS) ? options : discovered, "");
            }
        };
    }
}
