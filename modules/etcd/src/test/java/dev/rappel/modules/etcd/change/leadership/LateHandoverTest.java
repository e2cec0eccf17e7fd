package dev.rappel.modules.etcd.change.leadership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.VirtualTimeHost;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.MoveLeaderResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Late answers and first refusals of a busy leader, as etcd words them. */
final class LateHandoverTest {
    private static final long LEADER = 1;
    private static final long HEIR = 2;
    private static final long TERM = 4;

    private final LocalHost host = new VirtualTimeHost();
    private final BusyLeader member = new BusyLeader();
    private Server server;
    private EtcdClient rpc;

    /** Says that the transfer took too long, whether it happens or not. */
    private static final class BusyLeader extends MaintenanceGrpc.MaintenanceImplBase {
        private boolean happens;
        private long leader = LEADER;

        @Override
        public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> answer) {
            if (happens) {
                leader = request.getTargetID();
            }
            answer.onError(Status.UNAVAILABLE
                    .withDescription("etcdserver: request timed out, leader transfer took too long")
                    .asRuntimeException());
        }

        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
            answer.onNext(StatusResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setMemberId(LEADER))
                    .setVersion("3.5.33")
                    .setLeader(leader)
                    .setRaftTerm(TERM)
                    .build());
            answer.onCompleted();
        }
    }

    @BeforeEach
    void up() throws Exception {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(member)
                .build()
                .start();
        rpc = EtcdClient.open(
                host,
                new Endpoint("127.0.0.1", server.getPort(), "127.0.0.1", Optional.empty(), Optional.empty()),
                Optional.empty());
    }

    @AfterEach
    void down() {
        rpc.close();
        server.shutdownNow();
    }

    @Test
    void a_completed_transfer_succeeds_despite_an_error() throws Exception {
        member.happens = true;
        assertThat(LeadershipTransfer.tryTransfer(host, rpc, HEIR, TERM)).isTrue();
    }

    @Test
    void a_failed_transfer_reports_etcds_error() {
        assertThatThrownBy(() -> LeadershipTransfer.tryTransfer(host, rpc, HEIR, TERM))
                .hasMessageContaining("transfer leadership to 2")
                .hasMessageContaining("leader transfer took too long");
    }
}
