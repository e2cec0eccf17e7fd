package dev.rappel.lab;

import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.release.EtcdVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The requested configuration of a lab.
 *
 * @param hosts the number of hosts, named {@code etcd1} and so on; a cluster determines its own
 *     number
 * @param options the options for every host
 * @param cluster the cluster to run; empty for hosts only
 * @param next a second release to fetch for a version change; the inventory selects it
 * @param services the services to install once the cluster is up
 */
public record LabSpec(
        String name,
        int hosts,
        HostOptions options,
        Optional<ClusterSpec> cluster,
        Optional<EtcdVersion> next,
        List<LabService> services) {
    public LabSpec {
        services = List.copyOf(services);
    }

    /** The lab name used when none is given. */
    public static final String DEFAULT_NAME = "default";

    /** Returns a spec for hosts that run a cluster. */
    public static LabSpec of(String name, HostOptions options, ClusterSpec cluster) {
        return new LabSpec(name, cluster.hosts(), options, Optional.of(cluster), Optional.empty(), List.of());
    }

    /** Returns a spec for hosts without a cluster. */
    public static LabSpec of(String name, HostOptions options, int hosts) {
        return new LabSpec(name, hosts, options, Optional.empty(), Optional.empty(), List.of());
    }

    /** Returns a copy that also fetches the given release. */
    public LabSpec next(EtcdVersion version) {
        return new LabSpec(name, hosts, options, cluster, Optional.of(version), services);
    }

    /** Returns a copy that also installs the given service. */
    public LabSpec with(LabService service) {
        return new LabSpec(
                name,
                hosts,
                options,
                cluster,
                next,
                Stream.concat(services.stream(), Stream.of(service)).toList());
    }

    List<HostSpec> hostSpecs() {
        String stem = cluster.isPresent() ? "etcd" : "host";
        return IntStream.rangeClosed(1, hosts)
                .mapToObj(i -> new HostSpec(stem + i, options))
                .toList();
    }
}
