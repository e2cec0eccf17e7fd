package dev.rappel.modules.etcd.job.space;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.testkit.LocalHost;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SpaceAlarmModuleTest {
    private static final class Member extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
            answer.onNext(StatusResponse.newBuilder()
                    .setVersion("3.6.14")
                    .setDbSize(2_000_000_000)
                    .build());
            answer.onCompleted();
        }

        @Override
        public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> answer) {
            answer.onNext(AlarmResponse.getDefaultInstance());
            answer.onCompleted();
        }
    }

    /** Refuses as etcd does while its database is at the quota (api/v3rpc/quota.go). */
    private static final class Full extends LeaseGrpc.LeaseImplBase {
        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> answer) {
            answer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("etcdserver: mvcc: database space exceeded")
                    .asRuntimeException());
        }
    }

    @Test
    @Tag("shell")
    void reports_a_database_that_is_still_too_large() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Member())
                .addService(new Full())
                .build()
                .start();
        try {
            ModuleCall<SpaceAlarmArguments> call = ModuleCall.of(
                    new SpaceAlarmArguments(DefragModuleTest.access("http://127.0.0.1:" + server.getPort())));
            assertThatThrownBy(() -> new SpaceAlarmModule()
                            .act(new LocalHost(), call, Act.quiet(Act.Kind.CHANGE, "alarm NOSPACE", "off")))
                    .hasMessageContaining("the NOSPACE alarm was raised again")
                    .hasMessageContaining("2 GB");
        } finally {
            server.shutdownNow();
        }
    }
}
