package dev.rappel.modules.etcd.job.space;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.testkit.LocalHost;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DefragModuleTest {
    private static final long GB = 1_000_000_000;

    /** Answers as etcd does there: it refuses all that is not about the learner itself. */
    private static final class Learner extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
            answer.onNext(StatusResponse.newBuilder()
                    .setVersion("3.6.14")
                    .setDbSize(5 * GB)
                    .setDbSizeInUse(GB)
                    .setIsLearner(true)
                    .build());
            answer.onCompleted();
        }
    }

    @ParameterizedTest
    @CsvSource({"3.4.45, false", "3.5.0, true", "3.5.5, true", "3.5.6, false"})
    void a_release_that_a_crash_makes_inconsistent_is_a_hazard(String version, boolean harms) {
        assertThat(hazards(version, true, false))
                .extracting(Hazard::name)
                .isEqualTo(harms ? List.of("etcd-unsafe-defrag") : List.of());
    }

    @Test
    void that_hazard_has_a_waiver_and_needs_a_defragmentation() {
        assertOpenUntilAccepted(hazards("3.5.2", true, false), "etcd-unsafe-defrag");
        assertThat(hazards("3.5.2", true, true))
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_any_patch"));
        assertThat(hazards("3.5.2", false, false)).isEmpty();
    }

    private static List<Hazard> hazards(String version, boolean due, boolean anyPatch) {
        var state =
                new DefragModule.State(GB, 0, false, due, OptionalLong.empty(), VersionNumber.parse(version), anyPatch);
        return new DefragModule().notices(state, call("http://127.0.0.1:1")).hazards();
    }

    @Test
    void a_learner_is_left_as_it_is() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Learner())
                .build()
                .start();
        try {
            ModuleCall<DefragArguments> call = call("http://127.0.0.1:" + server.getPort());
            var look = (ObservationMethod.Direct<DefragModule.State>) new DefragModule().observe(call);
            assertThat(new DefragModule().diff(look.observer().at(new LocalHost()), call))
                    .isInstanceOf(Change.None.class);
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void a_disk_that_cannot_hold_both_files_is_not_filled() {
        assertThat(change(OptionalLong.of(2 * GB)))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, no -> assertThat(no.why()).contains("on the member's disk"));
        assertThat(change(OptionalLong.of(4 * GB))).isInstanceOf(Change.Some.class);
        assertThat(change(OptionalLong.empty())).isInstanceOf(Change.Some.class);
    }

    private static Change<DefragModule.State> change(OptionalLong free) {
        return new DefragModule()
                .diff(
                        new DefragModule.State(5 * GB, 2 * GB, false, true, free, Optional.empty(), false),
                        call("http://127.0.0.1:1"));
    }

    private static ModuleCall<DefragArguments> call(String endpoint) {
        return ModuleCall.of(new DefragArguments(
                new DataSize(GB, "1GB"), false, true, false, Duration.ofSeconds(9), access(endpoint)));
    }

    static MemberAccess access(String endpoint) {
        return new MemberAccess(
                "etcd",
                Optional.of(endpoint),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
