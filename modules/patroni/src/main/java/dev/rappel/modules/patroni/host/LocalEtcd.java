package dev.rappel.modules.patroni.host;

import dev.rappel.engine.module.Disruption;
import java.util.List;
import java.util.Set;

/**
 * The etcd on a host that also runs Patroni.
 *
 * @param supervisors those of its processes; empty if the host has none
 * @param names the host's name and addresses
 */
public record LocalEtcd(List<String> supervisors, List<String> names) {
    /** @param affectedUnits the units that go down with the targets */
    public boolean isAffected(List<Disruption.Target> targets, Set<String> affectedUnits) {
        boolean hitsContainer =
                targets.contains(new Disruption.Container("etcd")) || affectedUnits.contains("docker.service");
        return supervisors.stream()
                .anyMatch(supervisor -> targets.contains(new Disruption.WholeHost())
                        || (supervisor.endsWith(".service") ? affectedUnits.contains(supervisor) : hitsContainer));
    }

    /** Whether a Patroni on this host can reach etcd only here. */
    public boolean isOnlyEtcdOfLocal(PatroniConfig config) {
        return config.onlyEtcdHost()
                        .filter(host -> host.matches("localhost|127\\..*|::1"))
                        .isPresent()
                || isOnlyEtcdOf(config);
    }

    /** Whether a Patroni on any host can reach etcd only here. */
    public boolean isOnlyEtcdOf(PatroniConfig config) {
        return config.onlyEtcdHost()
                .filter(host -> names.stream().anyMatch(name -> (host + ".").startsWith(name + ".")))
                .isPresent();
    }
}
