package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ShutdownState;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.etcd.guard.HostMembers.Kind;
import dev.rappel.modules.etcd.guard.HostMembers.Server;
import dev.rappel.modules.etcd.guard.HostMembers.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Groups the processes that {@code servers.sh} reports into members, and decides which units take each one down. */
final class HostMembersReader {
    private static final List<String> DOCKER_UNITS =
            List.of("docker.service", "containerd.service", "snap.docker.dockerd.service");

    /** How long the kubelet may take to react to a changed manifest. */
    private static final double KUBELET_DELAY_SECONDS = 4;

    private record ShownUnit(String name, String id, String load, State state) {}

    private final ProbeOutput facts;
    private final List<ShownUnit> units;
    private final ShownUnit configured;
    private final Map<String, List<String>> pidsBySupervisor = new LinkedHashMap<>();
    private final List<Server> servers = new ArrayList<>();
    private final Set<String> affected;
    private final Set<String> contained = new HashSet<>();

    private HostMembersReader(ProbeOutput facts) {
        this.facts = facts;
        units = facts.rows("unit", 5)
                .map(row -> new ShownUnit(row[0], row[1], row[2], state(row[3], row[4])))
                .toList();
        configured = units.getFirst();
        facts.rows("server", 2)
                .forEach(row -> pidsBySupervisor
                        .computeIfAbsent(row[1], _ -> new ArrayList<>())
                        .add(row[0]));
        affected = new HashSet<>(facts.all("affected"));
    }

    static HostMembers read(ProbeOutput facts) {
        return facts.has("unit")
                ? new HostMembersReader(facts).members()
                : new HostMembers(List.of(), Set.of(), Set.of());
    }

    private HostMembers members() {
        pidsBySupervisor.forEach(this::addSupervised);
        facts.rows("embedded", 2).forEach(row -> addOwned(Kind.EMBEDDED, unit(row[1]), List.of(row[0])));
        boolean configuredIsFound =
                servers.stream().anyMatch(server -> server.unit().equals(configured.id))
                        || facts.rows("proxy", 2).anyMatch(row -> row[1].equals(configured.id));
        List<String> configuredPids = addOutsideUnits();
        if (!configuredIsFound && configured.load.equals("loaded")) {
            add(Kind.UNIT, configured.id, configured.state, configuredPids, Optional.empty());
        } else if (!configuredIsFound && facts.has("manifest")) {
            add(Kind.POD, configured.id, State.CHANGING, List.of(), Optional.empty());
        }
        return new HostMembers(servers, affected, contained);
    }

    private void addSupervised(String supervisor, List<String> pids) {
        if (supervisor.equals("pod")) {
            add(Kind.POD, configured.id, podState(), pids, facts.find("pod_owner"));
        } else if (Disruption.NESTED_SYSTEMS.equals(new Disruption.Unit(supervisor))) {
            add(Kind.OTHER, supervisor, State.ACTIVE, pids, Optional.empty());
        } else if (supervisor.startsWith("k0s")) {
            addOwned(Kind.UNIT, unit(supervisor), pids);
        } else if (supervisor.endsWith(".service")) {
            ShownUnit unit = unit(supervisor);
            add(Kind.UNIT, unit.id, unit.state, pids, Optional.empty());
            if (facts.all("unit_container").contains(pids.getFirst())) {
                markContained(unit.id, pids, List.of());
            }
        }
    }

    /** Adds the member of a Kubernetes distribution's unit. */
    private void addOwned(Kind kind, ShownUnit unit, List<String> pids) {
        add(kind, unit.id, unit.state, pids, Optional.of(unit.id));
        adopt(unit.id);
    }

    /** Adds the servers that are in no unit's cgroup. Returns them instead if the configured unit must be running them. */
    private List<String> addOutsideUnits() {
        List<String> pids = pidsIn("other", "docker", "podman");
        if (pids.isEmpty()) {
            return List.of();
        }
        if (configured.state != State.STOPPED && pidsIn(configured.id).isEmpty()) {
            // Another unit may run one of several containers, such as Kubespray's etcd-events.
            markContained(configured.id, pids, withEngine(pids.size() > 1 ? facts.all("wrapper") : List.of()));
            return pids;
        }
        List<String> wrappers = pidsIn("docker", "podman").isEmpty() ? List.of() : facts.all("wrapper");
        if (wrappers.size() == 1 || configured.state == State.STOPPED) {
            String unit = wrappers.size() == 1 ? wrappers.getFirst() : configured.id;
            add(Kind.OTHER, unit, State.ACTIVE, pids, Optional.empty());
            markContained(unit, pids, withEngine(wrappers));
        }
        return List.of();
    }

    private List<String> withEngine(List<String> wrappers) {
        return pidsIn("docker").isEmpty()
                ? wrappers
                : Stream.concat(wrappers.stream(), DOCKER_UNITS.stream()).toList();
    }

    /** @param runners the other units that may take the container down */
    private void markContained(String unit, List<String> pids, List<String> runners) {
        contained.add(unit);
        if (!Collections.disjoint(pids, facts.all("interrupted"))
                || !Collections.disjoint(runners, facts.all("affected"))) {
            affected.add(unit);
        }
        adopt(unit);
    }

    /** The modules use the configured unit's name for a member that they have found without it. */
    private void adopt(String unit) {
        if (configured.load.equals("not-found") && facts.all("affected").contains(configured.id)) {
            affected.add(unit);
        }
    }

    private void add(Kind kind, String unit, State state, List<String> pids, Optional<String> owner) {
        ShutdownState shutdown = ShutdownState.parse(facts.text("shutdown"));
        boolean halting = shutdown == ShutdownState.SCHEDULED || shutdown.isInProgress();
        servers.add(new Server(kind, unit, halting ? State.CHANGING : state, List.copyOf(pids), owner));
    }

    private State podState() {
        double changed = facts.number("manifest_changed");
        double age = facts.number("clock") - changed;
        boolean outdated = facts.has("pod_started") && facts.number("pod_started") < changed;
        return outdated && age >= 0 && age < KUBELET_DELAY_SECONDS ? State.CHANGING : State.ACTIVE;
    }

    private List<String> pidsIn(String... supervisors) {
        return Stream.of(supervisors)
                .flatMap(supervisor -> pidsBySupervisor.getOrDefault(supervisor, List.of()).stream())
                .toList();
    }

    private ShownUnit unit(String name) {
        return units.stream()
                .filter(unit -> unit.name.equals(name) || unit.id.equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static State state(String activeState, String job) {
        if (!job.equals("0")) {
            return State.CHANGING;
        }
        return switch (activeState) {
            case "active", "reloading" -> State.ACTIVE;
            case "inactive", "failed" -> State.STOPPED;
            default -> State.CHANGING;
        };
    }
}
