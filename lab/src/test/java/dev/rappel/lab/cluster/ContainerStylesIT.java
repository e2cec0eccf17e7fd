package dev.rappel.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.release.Release;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A single member under each container engine, through the lab's faults, a wipe and a reset. */
@LabTest
@Tag("lab")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ContainerStylesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private TestLab lab;

    @BeforeAll
    void up() throws Exception {
        lab = TestLab.up(LabName.of("container-styles"), 1);
    }

    @AfterAll
    void down() throws Failure, InterruptedException {
        if (lab != null) {
            lab.down();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DOCKER", "PODMAN"})
    void a_member_in_a_container_keeps_its_data_through_every_fault(ConfigStyle style) throws Exception {
        LabHost host = lab.host(0);
        String engine = style.word();
        Release release = lab.release("3.7");
        LabCluster cluster = start(style, release);
        assertThat(host.exec(engine + " ps --format {{.Image}}").out().strip())
                .isEqualTo(style.image(release).orElseThrow().name());
        assertThat(cluster.etcdctl("put", "rope", "anchored").ok()).isTrue();

        injectAndUndoFaults(cluster, host);
        HostFaults.inject(host, new HostFault.Reboot());
        cluster.settle(TIMEOUT);
        assertThat(cluster.etcdctl("get", "rope").out()).isEqualTo("rope\nanchored\n");

        // Debian's 3.4 is dynamically linked.
        assertThat(start(style, lab.release("3.4")).etcdctl("get", "rope").out())
                .isEmpty();
        LabCluster.wipe(List.of(host));
        assertThat(host.exec(engine + " ps -aq; " + engine + " images -q; pgrep -x etcd")
                        .out())
                .isEmpty();
        host.reset();
        assertThat(host.exec("command -v " + engine).ok()).isFalse();
    }

    private LabCluster start(ConfigStyle style, Release release) throws Exception {
        ClusterSpec spec = ClusterSpec.of(1, release.version())
                .style(style)
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .withSeparateWal();
        return LabCluster.start(spec, lab.hosts(1), release, lab.directory(), TestLab.progress());
    }

    private static void injectAndUndoFaults(LabCluster cluster, LabHost host) throws Exception {
        EtcdFaults faults = new EtcdFaults(cluster);
        String member = host.name();

        faults.inject(member, EtcdFault.FROZEN);
        assertThat(faults.active(member)).containsExactly(EtcdFault.FROZEN);
        assertThat(cluster.status().isHealthy()).isFalse();
        faults.undo(member, EtcdFault.FROZEN, TIMEOUT);

        String process = host.exec("pgrep -n -x etcd").out();
        faults.inject(member, EtcdFault.KILLED);
        faults.undo(member, EtcdFault.KILLED, TIMEOUT);
        assertThat(host.exec("pgrep -n -x etcd").out()).isNotEqualTo(process);

        faults.inject(member, EtcdFault.BROKEN_BINARY);
        assertThat(faults.active(member)).containsExactly(EtcdFault.BROKEN_BINARY);
        assertThat(cluster.status().isHealthy()).isTrue();
        host.exec(
                "systemctl restart etcd; until journalctl -b | grep -qi 'exec.*etcd.*no such file'; do sleep 0.2; done");
        assertThat(cluster.status().isHealthy()).isFalse();
        faults.undo(member, EtcdFault.BROKEN_BINARY, TIMEOUT);
        assertThat(faults.active(member)).isEmpty();
    }
}
