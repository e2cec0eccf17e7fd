package dev.rappel.e2e.etcd.containers;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;

/** Members under Docker, started by a wrapper script. */
final class DockerMembersIT extends ContainerScenario {
    DockerMembersIT() throws Failure {
        super(ClusterSpec.of(3, TestSite.OLD).style(ConfigStyle.DOCKER), "/usr/local/bin/etcd");
    }
}
