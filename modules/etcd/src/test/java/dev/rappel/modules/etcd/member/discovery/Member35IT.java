package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.modules.etcd.access.rpc.DowngradeAction;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real member of 3.5, whose downgrade and log entries do not show in its status. */
@Tag("modules")
@Tag("slow")
final class Member35IT {
    @TempDir
    Path directory;

    private final LocalHost host = new LocalHost();
    private MemberAccess access;
    private Process etcd;

    @BeforeEach
    void up() throws Exception {
        Path binary = ReleaseStore.ofThisUser()
                .get(new EtcdVersion(3, 5, 37), ReleaseArch.current(), ProgressListener.NO_OP)
                .etcd();
        String clients = "http://127.0.0.1:" + freePort();
        String peers = "http://127.0.0.1:" + freePort();
        etcd = new ProcessBuilder(
                        binary.toString(),
                        "--data-dir=" + directory.resolve("data"),
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        access = new MemberAccess(
                "etcd",
                Optional.of(clients),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        while (!query().hasQuorum()
                || !query().leader().orElseThrow().clusterVersion().equals("3.5.0")) {
            assertThat(etcd.isAlive()).isTrue();
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    @AfterEach
    void down() throws Exception {
        etcd.destroy();
        etcd.waitFor();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private ClusterState query() throws Exception {
        return new Etcd(host, access).survey();
    }

    private DowngradeStatus pending() throws Exception {
        return PendingDowngradeProbe.pending(new Etcd(host, access), query());
    }

    /** Sends a request that 3.5 applies but never responds to. */
    private void request(DowngradeAction action, String target) throws Exception {
        try (EtcdClient rpc = new Etcd(host, access).client()) {
            rpc.downgrade(action, target, Duration.ofSeconds(2));
        } catch (Failure timeout) {
            assertThat(timeout.why()).contains("timed out");
        }
    }

    @Test
    void an_enabled_downgrade_is_detected_until_it_is_cancelled() throws Exception {
        assertThat(pending()).isEqualTo(DowngradeStatus.OFF);
        request(DowngradeAction.ENABLE, "3.4");
        assertThat(pending()).isEqualTo(DowngradeStatus.ON);
        request(DowngradeAction.CANCEL, "");
        assertThat(pending()).isEqualTo(DowngradeStatus.OFF);
        assertThat(UnreadableWalEntries.newest(
                        host, directory.resolve("data/member/wal").toString(), UnreadableWalEntries.METADATA, 0))
                .as("its attributes and the cluster's version, which 3.7.1 cannot read")
                .isPositive();
    }
}
