package dev.rappel.modules.etcd.access.probe;

import dev.rappel.engine.module.Disruption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The etcd instances on a host that run outside the configured unit.
 *
 * @param managed the Kubernetes distribution that embeds etcd; searched only if the member was not found
 * @param apiServerUrls the etcd URLs of the host's API server, likewise
 */
public record OtherEtcdInstances(List<Server> servers, Optional<String> managed, Optional<String> apiServerUrls) {
    /** What runs a server. */
    public enum Place {
        UNIT,
        USER,
        CONTAINER,
        PROCESS
    }

    /**
     * @param name that of its unit, without {@code .service}, or the UID of the user whose systemd instance runs it
     * @param dataDirectory the one that it has open, as it sees it; empty if that is unknown
     */
    public record Server(long pid, Place place, String name, Optional<String> dataDirectory) {
        private static Server parse(String[] row) {
            String[] place = row[1].split(":", 2);
            return new Server(
                    Long.parseLong(row[0]),
                    Place.valueOf(place[0].toUpperCase(Locale.ROOT)),
                    place.length > 1 ? place[1] : "",
                    Optional.of(row[2]).filter(path -> !path.isEmpty()));
        }

        /** Returns the full name of its system unit. */
        public Optional<String> unit() {
            return place == Place.UNIT ? Optional.of(name + ".service") : Optional.empty();
        }

        /** Returns where the host has its data directory. */
        public Optional<String> dataOnHost() {
            return dataDirectory.map(directory -> "/proc/" + pid + "/root" + directory);
        }

        /** Whether systemd stops it when it starts a unit with these settings. */
        public boolean isStoppedByStartOf(ServiceSettings settings) {
            return unit().filter(settings.conflicts()::contains).isPresent();
        }

        /** Whether it has this directory of the host open. A container's paths are not the host's. */
        public boolean usesData(String directory) {
            return place != Place.CONTAINER && dataDirectory.map(Path::of).equals(Optional.of(Path.of(directory)));
        }

        /** Completes "etcd runs …". */
        public String where() {
            return switch (place) {
                case UNIT -> "as " + name;
                case USER -> "under the systemd instance of user " + name;
                case CONTAINER -> "in a container";
                case PROCESS -> "as process " + pid;
            };
        }
    }

    public OtherEtcdInstances {
        servers = List.copyOf(servers);
    }

    /** Interprets the facts of {@code report_other_instances}. */
    public static OtherEtcdInstances of(ProbeOutput facts) {
        ProbeOutput places = facts.section("elsewhere");
        return new OtherEtcdInstances(
                places.rows("server", 3).map(Server::parse).toList(), places.find("managed"), places.find("servers"));
    }

    public static OtherEtcdInstances managedBy(String distribution) {
        return new OtherEtcdInstances(List.of(), Optional.of(distribution), Optional.empty());
    }

    /** Returns the names of the system units that run a server, without {@code .service}. */
    public List<String> units() {
        return names(Place.UNIT);
    }

    private List<String> names(Place place) {
        return servers.stream()
                .filter(server -> server.place() == place)
                .map(Server::name)
                .distinct()
                .sorted()
                .toList();
    }

    private boolean has(Place place) {
        return servers.stream().anyMatch(server -> server.place() == place);
    }

    /** Names the servers, as the continuation of a message about a member that is down; empty if there are none. */
    public String suffix() {
        return servers.isEmpty()
                ? ""
                : "; etcd runs there "
                        + servers.stream()
                                .map(Server::where)
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(" and "));
    }

    /** Whether the host itself has one. */
    public boolean anyOnHost() {
        return !servers.isEmpty() || managed.isPresent();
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
        } else if (has(Place.UNIT)) {
            return named + "; etcd runs there as " + String.join(" and as ", units());
        } else if (has(Place.CONTAINER)) {
            return named + "; etcd runs in a container there that cannot be identified as this member";
        } else if (has(Place.USER)) {
            return named
                    + "; etcd runs under the systemd user instance of user "
                    + names(Place.USER).getFirst()
                    + " there, which is not supported";
        }
        return apiServerUrls
                .map(urls -> named + "; the host's API server uses the etcd at " + urls)
                .orElse(named);
    }

    /** Returns the remedy, including the option to pass if the unit is known. */
    public String help() {
        if (managed.isPresent()) {
            return "upgrade or restore " + managed.get() + " itself: it manages its own etcd";
        } else if (apiServerUrls.isPresent()) {
            return "replace this host in the inventory group with the hosts at those addresses";
        } else if (has(Place.UNIT)) {
            return "set etcd_unit for this host in the inventory; if all hosts have that unit: -e etcd_unit="
                    + String.join(" or -e etcd_unit=", units());
        } else if (has(Place.CONTAINER)) {
            return "set etcd_unit to the unit that runs the container, or to the container's name if no unit does; to"
                    + " only check its health, set etcd_endpoint and, for TLS, etcd_client_cacert, etcd_client_cert"
                    + " and etcd_client_key";
        } else if (has(Place.USER)) {
            return "run etcd as a system unit instead";
        }
        return "set etcd_unit to the unit that starts etcd itself, or set etcd_endpoint; if that unit was deleted, restore its file";
    }
}
