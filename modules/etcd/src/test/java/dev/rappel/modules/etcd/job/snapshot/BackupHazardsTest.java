package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.AcceptingHost;
import dev.rappel.modules.etcd.access.database.TestDatabase;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of a single member, whose API is served on the loopback interface. */
@Tag("shell")
final class BackupHazardsTest {
    private static final String DATA_LOSS = "etcd-backup-after-data-loss";
    private static final String V2_KEYS = "etcd-backup-omits-v2-keys";
    private static final String VERSION = "3.5.33";

    private final Path backups;
    private final Path data;
    private final Server grpc;
    private final HttpServer http;
    private volatile long revision = 50;
    private volatile boolean servesV2;

    BackupHazardsTest(@TempDir Path directory) throws IOException {
        backups = directory.resolve("backups");
        data = directory.resolve("data");
        Files.createDirectories(data.resolve("member/snap"));
        Files.createDirectories(data.resolve("member/wal"));
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        grpc = NettyServerBuilder.forAddress(anyPort)
                .addService(new Keys())
                .addService(new Members())
                .addService(new Maintenance())
                .build()
                .start();
        http = HttpServer.create(
                anyPort, 0, "/version", HttpHandlers.of(200, Headers.of(), "{\"etcdcluster\":\"3.5.0\"}"));
        http.start();
    }

    @AfterEach
    void stop() {
        grpc.shutdownNow();
        http.stop(0);
    }

    @Test
    void a_lower_revision_fails_the_backup_unless_that_is_accepted() throws Exception {
        assertThat(backUp()).isEqualTo(Outcome.CLEAN);
        revision = 49;

        assertThat(backUp(V2_KEYS)).isEqualTo(new Outcome(true, List.of()));
        assertThat(backUp(DATA_LOSS)).isEqualTo(new Outcome(false, List.of(DATA_LOSS)));
    }

    @Test
    void an_unchanged_revision_is_no_loss() throws Exception {
        assertThat(backUp()).isEqualTo(Outcome.CLEAN);
        assertThat(backUp(DATA_LOSS)).isEqualTo(Outcome.CLEAN);
    }

    @Test
    void v2_keys_that_are_served_fail_the_backup_unless_that_is_accepted() throws Exception {
        storeV2Key("/1/coreos.com");
        servesV2 = true;

        assertThat(backUp(DATA_LOSS)).isEqualTo(new Outcome(true, List.of()));
        assertThat(backUp(V2_KEYS)).isEqualTo(new Outcome(false, List.of(V2_KEYS)));
    }

    @ParameterizedTest
    @CsvSource({"/1/coreos.com, false", "/0/members, true"})
    void v2_keys_without_the_api_or_the_api_without_keys_are_no_hazard(String key, boolean enableV2) throws Exception {
        storeV2Key(key);
        servesV2 = enableV2;

        assertThat(backUp(V2_KEYS)).isEqualTo(Outcome.CLEAN);
    }

    private void storeV2Key(String key) throws IOException {
        Files.writeString(
                data.resolve("member/snap/0000000000000002-0000000000000200.snap"), "\"Path\":\"" + key + "\"");
    }

    /** @param accepted the hazards that were raised and accepted */
    private record Outcome(boolean failed, List<String> accepted) {
        static final Outcome CLEAN = new Outcome(false, List.of());
    }

    /** Runs the task, and asserts that it has saved a snapshot even if it has failed. */
    private Outcome backUp(String... accepted) throws Exception {
        AcceptingHost host = new AcceptingHost(accepted) {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return script.text().equals(ProbeScripts.PROCESS)
                        ? new ScriptResult(0, process(), "")
                        : super.run(script);
            }
        };
        Duration timeout = Duration.ofMinutes(1);
        SnapshotArguments args = new SnapshotArguments(
                backups,
                "job",
                0,
                Duration.ZERO,
                0,
                0,
                0,
                "",
                false,
                false,
                false,
                false,
                true,
                timeout,
                timeout,
                MemberAccess.DEFAULTS);
        try (ConnectionCache _ = host.connectionCache()) {
            Map<String, Value> result = new SnapshotModule((_, _, _, _) -> {})
                    .act(host, ModuleCall.of(args), Act.quiet(Act.Kind.CREATE, "backups/", ""))
                    .fields();
            assertThat(result.get("path"))
                    .isInstanceOfSatisfying(
                            Value.Text.class,
                            path -> assertThat(Path.of(path.text())).isNotEmptyFile());
            return new Outcome(
                    result.containsKey("failed"),
                    Notices.of(host.recorded).hazards().stream()
                            .map(Hazard::name)
                            .toList());
        }
    }

    private String process() {
        return """
            pid 7
            cwd /
            cmdline etcd
            cmdline --data-dir=%s
            cmdline --enable-v2=%s
            cmdline --listen-client-urls=http://127.0.0.1:%d
            cmdline --listen-client-http-urls=http://127.0.0.1:%d
            """.formatted(data, servesV2, grpc.getPort(), http.getAddress().getPort());
    }

    private ResponseHeader header() {
        return ResponseHeader.newBuilder()
                .setClusterId(9)
                .setMemberId(1)
                .setRevision(revision)
                .build();
    }

    private static <T> void reply(StreamObserver<T> observer, T response) {
        observer.onNext(response);
        observer.onCompleted();
    }

    private final class Keys extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            reply(observer, RangeResponse.newBuilder().setHeader(header()).build());
        }
    }

    private final class Members extends ClusterGrpc.ClusterImplBase {
        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
            MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(header());
            list.addMembersBuilder().setID(1).setName("m1");
            reply(observer, list.build());
        }
    }

    private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
            reply(
                    observer,
                    StatusResponse.newBuilder()
                            .setHeader(header())
                            .setVersion(VERSION)
                            .setLeader(1)
                            .build());
        }

        @Override
        public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
            reply(observer, AlarmResponse.getDefaultInstance());
        }

        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
            byte[] database = new TestDatabase(VERSION, 100, revision, 1, false).bytes();
            ByteString file = ByteString.copyFrom(database).concat(ByteString.fromHex(Sha256.of(database)));
            reply(observer, SnapshotResponse.newBuilder().setBlob(file).build());
        }
    }
}
