package dev.rappel.lab;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.ClusterStatus;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.LabMemberStatus;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.patroni.PatroniCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running lab.
 *
 * @param cluster empty if the lab has hosts only, or is a twin
 * @param twin present if the lab is a copy of a production cluster
 */
public record RunningLab(String name, LabHosts hosts, Optional<LabCluster> cluster, Optional<CopiedCluster> twin) {
    RunningLab(String name, LabHosts hosts, Optional<LabCluster> cluster) {
        this(name, hosts, cluster, Optional.empty());
    }

    public RunningLab withTwin(CopiedCluster copy) {
        return new RunningLab(name, hosts, cluster, Optional.of(copy));
    }

    /** Returns the path of the YAML inventory, for use with {@code -i}. */
    public Path inventory() {
        return hosts.directory().inventory();
    }

    /** Returns the cluster, or fails if the lab has none. */
    public LabCluster requireCluster() throws Failure {
        if (twin.isPresent()) {
            throw Failure.of(Failure.Kind.USAGE, "lab " + name + " is a twin, which does not support this")
                    .help("act on a member directly: rappel lab ssh --name " + name + " HOST");
        }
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

    /** Runs etcdctl on a member's host, with endpoints and credentials preset. */
    public LocalCommand.Result etcdctl(String... args) throws Failure, InterruptedException {
        return twin.isPresent() ? twin.get().etcdctl(args) : requireCluster().etcdctl(args);
    }

    /** Returns the default load, with the cluster's endpoints and credentials. */
    public LoadSpec loadSpec() throws Failure, InterruptedException {
        if (twin.isPresent()) {
            return twin.get().loadSpec();
        }
        // A learner refuses clients, and may have been added or promoted since the lab was created.
        LoadSpec load = LoadSpec.of(requireCluster().status().members().stream()
                .filter(now -> !now.answer()
                        .map(LabMemberStatus.Answer::learner)
                        .orElse(now.member().learner()))
                .map(now -> URI.create(now.member().clientUrl()))
                .toList());
        return requireCluster()
                .pki()
                .map(pki -> load.tls(ClientPemFiles.mutual(pki.ca(), pki.client(), pki.clientKey())))
                .orElse(load);
    }

    /** Queries the cluster's status; empty if the lab has no cluster. */
    public Optional<ClusterStatus> clusterStatus() throws Failure, InterruptedException {
        if (twin.isPresent()) {
            return Optional.of(twin.get().status());
        }
        return cluster.isPresent() ? Optional.of(cluster.get().status()) : Optional.empty();
    }
}
