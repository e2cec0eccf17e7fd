package dev.rappel.modules.etcd.probe;

import dev.rappel.engine.module.Disruption;
import java.util.List;
import java.util.Optional;

/**
 * The etcd instances on a host that run outside the configured unit.
 *
 * @param units unit names, without {@code .service}
 * @param users the UIDs of users whose systemd user instance runs etcd
 * @param container whether etcd runs in a container
 * @param unsupervised whether it runs outside any unit and container
 * @param managed the Kubernetes distribution that embeds etcd, if any
 * @param servers the etcd URLs of the host's API server, if any
 */
public record OtherEtcdInstances(
        List<String> units,
        List<String> users,
        boolean container,
        boolean unsupervised,
        Optional<String> managed,
        Optional<String> servers) {

    public OtherEtcdInstances {
        units = List.copyOf(units);
        users = List.copyOf(users);
    }

    /** Interprets the facts of {@code report_other_instances}. */
    public static OtherEtcdInstances of(ProbeOutput facts) {
        ProbeOutput places = facts.section("elsewhere");
        return new OtherEtcdInstances(
                places.all("unit").stream().distinct().toList(),
                places.all("user").stream().distinct().toList(),
                facts.all("elsewhere").contains("container"),
                places.has("process"),
                places.find("managed"),
                places.find("servers"));
    }

    public static OtherEtcdInstances managedBy(String distribution) {
        return new OtherEtcdInstances(List.of(), List.of(), false, false, Optional.of(distribution), Optional.empty());
    }

    /** Whether the host itself has one. */
    public boolean anyOnHost() {
        return !units.isEmpty() || !users.isEmpty() || container || unsupervised || managed.isPresent();
    }

    /**
     * Explains why the member was not found.
     *
     * @param unit the configured unit
     * @param runs whether that unit exists and is running
     */
    public String why(String unit, boolean runs) {
        if (Disruption.NESTED_SYSTEMS.equals(new Disruption.Unit(unit))) {
            return "it runs in a container with its own systemd, where only etcd_endpoint can reach it";
        }
        String named = runs ? unit + " is running but has no etcd process" : "there is no unit " + unit;
        if (managed.isPresent()) {
            return named + "; " + managed.get() + " runs an embedded etcd there";
        } else if (!units.isEmpty()) {
            return named + "; etcd runs there as " + String.join(" and as ", units);
        } else if (container) {
            return named + "; etcd runs in a container there that cannot be identified as this member";
        } else if (!users.isEmpty()) {
            return named
                    + "; etcd runs under the systemd user instance of user "
                    + users.getFirst()
                    + " there, which is not supported";
        }
        return servers.map(urls -> named + "; the host's API server uses the etcd at " + urls)
                .orElse(named);
    }

    /** Returns the remedy, including the option to pass if the unit is known. */
    public String help() {
        if (managed.isPresent()) {
            return "upgrade or restore " + managed.get() + " itself: it manages its own etcd";
        } else if (servers.isPresent()) {
            return "replace this host in the inventory group with the hosts at those addresses";
        } else if (!units.isEmpty()) {
            return "set etcd_unit for this host in the inventory; if all hosts have that unit: -e etcd_unit="
                    + String.join(" or -e etcd_unit=", units);
        } else if (container) {
            return "set etcd_unit to the unit that runs the container, or to the container's name if no unit does; to"
                    + " only check its health, set etcd_endpoint and, for TLS, etcd_client_cacert, etcd_client_cert"
                    + " and etcd_client_key";
        } else if (!users.isEmpty()) {
            return "run etcd as a system unit instead";
        }
        return "set etcd_unit to the unit that starts etcd itself, or set etcd_endpoint; if that unit was deleted, restore its file";
    }
}
