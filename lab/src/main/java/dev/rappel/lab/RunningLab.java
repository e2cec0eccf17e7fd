package dev.rappel.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.patroni.PatroniCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running lab.
 *
 * @param cluster empty if the lab has hosts only
 */
public record RunningLab(String name, LabHosts hosts, Optional<LabCluster> cluster) {
    /** Returns the path of the YAML inventory, for use with {@code -i}. */
    public Path inventory() {
        return hosts.directory().path().resolve("inventory.yml");
    }

    /** Returns the cluster, or fails if the lab has none. */
    public LabCluster requireCluster() throws Failure {
        return cluster.orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "lab " + name + " has no cluster")
                .why("it was created with --hosts-only")
                .help("run rappel lab down --name " + name + ", then rappel lab up without --hosts-only"));
    }

    /** Returns the hosts of the cluster's voting members. */
    public List<LabHost> voterHosts() throws Failure {
        return hosts.targets().subList(0, requireCluster().spec().members());
    }

    /** Returns the hosts that run Patroni; empty for most labs. */
    public List<LabHost> patroniHosts() {
        return hosts.targets().stream().filter(PatroniCluster::runsOn).toList();
    }

    /** Queries the cluster's status; empty if the lab has no cluster. */
    public Optional<ClusterStatus> clusterStatus() throws Failure, InterruptedException {
        return cluster.isPresent() ? Optional.of(cluster.get().status()) : Optional.empty();
    }
}
