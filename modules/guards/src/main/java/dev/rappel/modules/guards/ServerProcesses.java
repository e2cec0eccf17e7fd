package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers of one service on a host. A server is named after its supervisor, which is usually a systemd unit.
 *
 * @param pids the servers' process ids, by supervisor
 * @param states the states of the units that were asked for
 * @param affectedUnits the units that go down with the targets
 */
record ServerProcesses(SequencedMap<String, List<String>> pids, List<UnitState> states, List<String> affectedUnits) {

    static final String FUNCTIONS =
            ProcessSupervisors.SCRIPT + ScriptFactory.text(ServerProcesses.class, "processes.sh");

    static final String SCRIPT = FUNCTIONS + """
            print_processes "$1" || exit
            print_units "$2"
            shift 2
            print_affected "$@"
            """;

    /** Some of a unit's properties, as {@code systemctl show} prints them. */
    record UnitState(Map<String, String> properties) {

        static UnitState parse(String line) {
            return new UnitState(Stream.of(line.split(" "))
                    .map(property -> property.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first)));
        }

        String id() {
            return get("Id");
        }

        /** Whether it has no process and is not about to get one. An init script's unit stays active after its daemon has exited. */
        boolean isStopped() {
            boolean empty = Set.of("inactive", "failed").contains(get("ActiveState"))
                    || (get("SubState").equals("exited") && get("ControlGroup").isEmpty());
            return empty && !isStarting();
        }

        /** Whether systemd has a job for it, as during a boot. */
        boolean isStarting() {
            return !Set.of("", "0").contains(get("Job"));
        }

        boolean isRunning() {
            return get("ActiveState").equals("active") && get("SubState").equals("running");
        }

        boolean isEnabled() {
            return Set.of("enabled", "generated").contains(get("UnitFileState"));
        }

        /** How often systemd has restarted it after a failure. */
        int restarts() {
            return get("NRestarts").matches("[0-9]{1,9}") ? Integer.parseInt(get("NRestarts")) : 0;
        }

        private String get(String name) {
            return properties.getOrDefault(name, "");
        }
    }

    private record Match(String pid, String parent, String supervisor, String name) {}

    static Script script(String pattern, List<String> units, List<Disruption.Target> targets) {
        return ScriptFactory.reading(
                SCRIPT,
                Stream.concat(Stream.of(pattern, String.join(" ", units)), ProcessSupervisors.unitNames(targets))
                        .toArray(String[]::new));
    }

    static ServerProcesses parse(String service, String host, ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot determine whether " + service + " is running on " + host)
                    .help("check the guard's `process` pattern with `grep -zE` on that host")
                    .evidence(reply.err().lines().toList());
        }
        return parse(reply.out());
    }

    static ServerProcesses parse(String output) {
        KeywordLines lines = KeywordLines.parse(output);
        return new ServerProcesses(
                servers(lines.all("process")),
                lines.all("unit").stream().map(UnitState::parse).toList(),
                lines.all("affected"));
    }

    /** Omits a server's forks and the wrappers that started it, whose arguments match as well. */
    private static SequencedMap<String, List<String>> servers(List<String> lines) {
        List<Match> matches = lines.stream()
                .map(line -> line.split(" ", 4))
                .map(fields -> new Match(fields[0], fields[1], fields[2], fields[3]))
                .toList();
        Map<String, String> names = matches.stream().collect(Collectors.toMap(Match::pid, Match::name));
        List<Match> unforked = matches.stream()
                .filter(match -> !match.name().equals(names.get(match.parent())))
                .toList();
        Set<String> wrappers = unforked.stream().map(Match::parent).collect(Collectors.toSet());
        return unforked.stream()
                .filter(match -> !wrappers.contains(match.pid()))
                .collect(Collectors.groupingBy(
                        Match::supervisor, TreeMap::new, Collectors.mapping(Match::pid, Collectors.toList())));
    }

    /** Returns the servers, including the running units in which no process matches: those must not pass for stopped. */
    List<String> running() {
        return Stream.concat(
                        pids.keySet().stream(),
                        states.stream().filter(UnitState::isRunning).map(UnitState::id))
                .distinct()
                .toList();
    }

    /** Returns the units that start with the host, but are not running now. */
    List<String> down() {
        return states.stream()
                .filter(UnitState::isEnabled)
                .map(UnitState::id)
                .filter(unit -> !running().contains(unit))
                .distinct()
                .toList();
    }

    /** Returns those of the servers or units that go down with the targets. */
    List<String> affectedAmong(Collection<String> supervisors, List<Disruption.Target> targets) {
        return supervisors.stream()
                .filter(supervisor -> isAffected(supervisor, targets))
                .toList();
    }

    Optional<UnitState> state(String unit) {
        return states.stream().filter(state -> state.id().equals(unit)).findFirst();
    }

    static boolean isUnit(String supervisor) {
        return supervisor.endsWith(".service");
    }

    private boolean isAffected(String supervisor, List<Disruption.Target> targets) {
        boolean inContainer = Set.of("docker", "podman", "pod").contains(supervisor);
        return targets.contains(new Disruption.WholeHost())
                || affectedUnits.contains(supervisor)
                || (inContainer && targets.stream().anyMatch(Disruption.Container.class::isInstance))
                || (supervisor.equals("docker")
                        && (affectedUnits.contains("docker.service") || affectedUnits.contains("containerd.service")));
    }
}
