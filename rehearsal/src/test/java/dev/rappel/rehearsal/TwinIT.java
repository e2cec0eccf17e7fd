package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.RunningLab;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LabTest
@Tag("lab")
@Tag("slow")
final class TwinIT {
    private static final String LAB = LabName.of("twin");
    private static final EtcdVersion VERSION = new EtcdVersion(3, 6, 18);
    private static final Optional<EtcdLogin> LOGIN = Optional.of(UnusualCluster.ROOT);

    private final LabLifecycle labs = LabLifecycle.ofThisUser();
    private final TwinBuilder builder = TwinBuilder.ofThisUser().timeout(Duration.ofMinutes(2));

    @TempDir
    private Path directory;

    @AfterEach
    void removeLab() throws Exception {
        labs.down(LAB, ProgressListener.NO_OP);
    }

    @Test
    void an_unusual_cluster_is_copied_and_stays_isolated_after_a_reboot() throws Exception {
        Bundle bundle = bundle("400M");
        builder.build(LAB, bundle, LOGIN, ProgressListener.NO_OP);
        RunningLab lab = labs.open(LAB);
        Twin twin = Twin.open(lab.hosts()).orElseThrow();

        assertThat(twin.status().isHealthy()).isTrue();
        assertThat(twin.status().members())
                .extracting(member -> member.answer().orElseThrow().learner())
                .containsExactly(false, false, true);
        assertThat(twin.etcdctl("get", "greeting", "--print-value-only").out()).isEqualTo("hello\n");
        assertThat(String.join("\n", twin.differences()))
                .contains("/etc/resolv.conf", "vault-agent.service", "disk.mount", "IOReadBandwidthMax")
                .doesNotContain("MemoryMax");
        assertThat(Files.readString(twin.inventory()))
                .contains("db1.example.test:", "rack: r1", "ansible_user: ops")
                .doesNotContain("ansible_ssh_host");
        assertThat(lab.hosts().directory().path().resolve("twin.json"))
                .content()
                .doesNotContain(UnusualCluster.ROOT.password());

        LabHost host = twin.host("db2.example.test");
        reboot(host, twin);
        assertThat(host.ssh("hostname; sudo stat -c '%a %U:%G' /etc/etcd/keys/both.pem /srv/log/wal")
                        .expect()
                        .out())
                .isEqualTo("db2.example.test\n640 root:etcd-keys\n700 etcd:etcd\n");
        TwinIsolation isolation = new TwinIsolation(bundle.manifest());
        List<TwinMember> members = TwinMember.of(bundle.manifest(), lab.hosts());
        isolation.verify(lab.hosts(), members);

        // The load outlasts the 5 s for which a token is valid.
        try (LoadClient load = LoadClient.start(twin.loadSpec().perSecond(50))) {
            Thread.sleep(Duration.ofSeconds(8));
            assertThat(load.snapshot().writes()).isPositive();
            LoadReport report = load.stop();
            assertThat(report.ok()).isTrue();
            assertThat(report.text()).doesNotContain("UNAUTHENTICATED");
        }

        assertThat(host.exec("nft insert rule inet rappel_twin output accept").ok())
                .isTrue();
        assertThatThrownBy(() -> isolation.verify(lab.hosts(), members))
                .isInstanceOfSatisfying(Failure.class, e -> assertThat(e.kind()).isEqualTo(Failure.Kind.REFUSED));
    }

    @Test
    void a_memory_limit_takes_effect_and_a_failure_leaves_nothing_behind() throws Exception {
        Bundle bundle = bundle("2M");
        assertThatThrownBy(() -> builder.build(LAB, bundle, LOGIN, ProgressListener.NO_OP))
                .isInstanceOfSatisfying(
                        Failure.class, e -> assertThat(e.evidence()).contains("kv.service has MemoryMax=2.0M"));
        assertThat(labs.names()).doesNotContain(LAB);
        assertThat(CacheDirectory.ofThisUser().labs().resolve(LAB)).doesNotExist();
    }

    private Bundle bundle(String memoryMax) throws Exception {
        Release release = ReleaseStore.ofThisUser().get(VERSION, ReleaseArch.current(), ProgressListener.NO_OP);
        return UnusualCluster.write(directory, release, memoryMax);
    }

    private static void reboot(LabHost host, Twin twin) throws Exception {
        host.exec("touch /run/before-reboot; systemctl reboot");
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!host.exec("test ! -e /run/before-reboot").ok() || !twin.status().isHealthy()) {
            assertThat(System.nanoTime() < end).as("healthy after the reboot").isTrue();
            Thread.sleep(Duration.ofMillis(500));
        }
        host.awaitSsh(Duration.ofMinutes(1));
    }
}
