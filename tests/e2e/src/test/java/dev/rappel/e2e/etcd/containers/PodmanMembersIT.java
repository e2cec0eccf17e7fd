package dev.rappel.e2e.etcd.containers;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;

/** Members under Podman, with TLS and a separate WAL directory. */
final class PodmanMembersIT extends ContainerScenario {
    PodmanMembersIT() throws Failure {
        super(
                ClusterSpec.of(3, TestSite.OLD)
                        .style(ConfigStyle.PODMAN)
                        .tls(TlsMode.mutual(KeyFormat.PKCS8))
                        .withSeparateWal(),
                "/etc/systemd/system/etcd.service");
    }
}
