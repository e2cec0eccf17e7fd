package dev.rappel.modules.patroni.host;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Patroni instances of one host, as reported by {@code discover.sh}.
 *
 * @param unreadable the running instances whose configuration is unknown
 * @param stoppedUnits the units that start at boot, but are not running now
 * @param orphans the PostgreSQL servers that keep running without their Patroni
 * @param affectedUnits the units that stop when the target units stop
 */
public record HostInstances(
        List<PatroniProcess> processes,
        List<Unreadable> unreadable,
        List<String> stoppedUnits,
        List<Orphan> orphans,
        Set<String> affectedUnits,
        LocalEtcd etcd) {
    private static final String SCRIPT =
            ProcessSupervisors.SCRIPT + ScriptFactory.text(HostInstances.class, "discover.sh");

    /**
     * A running instance whose configuration is unknown.
     *
     * @param mayServe false if it is known to have no PostgreSQL, like one that systemd restarts because it cannot start
     */
    public record Unreadable(Optional<String> unit, String why, String help, boolean mayServe) {}

    /**
     * A running PostgreSQL of some member.
     *
     * @param scope empty if it was started by hand
     */
    private record Server(String unit, Optional<String> scope) {
        static Server parse(String line) {
            String[] fields = line.split(" ", 2);
            return new Server(fields[0], Optional.of(fields[1]).filter(name -> !name.isEmpty()));
        }

        boolean hasScopeOf(List<PatroniProcess> processes) {
            return scope.isPresent()
                    && processes.stream()
                            .anyMatch(process -> process.config().get("scope").equals(scope));
        }
    }

    /**
     * A member's PostgreSQL server whose Patroni is not running.
     *
     * @param unit the stopped Patroni unit that it belongs to, if that is known
     */
    public record Orphan(Optional<String> unit) {}

    /** Queries a host in one round trip. */
    public static HostInstances query(HostAccess host) throws Failure, InterruptedException {
        return query(host, Optional.empty());
    }

    /** Also finds an instance in a nested system, if that is what {@code unit} stands for. */
    public static HostInstances query(HostAccess host, Optional<String> unit) throws Failure, InterruptedException {
        List<Disruption.Target> targets =
                unit.<Disruption.Target>map(Disruption.Unit::new).filter(Disruption.NESTED_SYSTEMS::equals).stream()
                        .toList();
        return parse(new SafetyQuery("whether Patroni is running", script(targets)).output(host));
    }

    /** Returns the query's script, which also lists the units that go down with the targets. */
    public static Script script(List<Disruption.Target> targets) {
        return ScriptFactory.reading(
                SafetyQuery.withFunctions(SCRIPT),
                ProcessSupervisors.unitNames(targets).toArray(String[]::new));
    }

    /** Parses the result of {@link #script}. */
    public static HostInstances read(String host, ScriptResult reply) throws Failure {
        if (!reply.ok()) {
            // Its standard output may contain passwords.
            throw Failure.of(Failure.Kind.FAILED, "cannot determine whether Patroni is running on " + host)
                    .evidence(reply.err().lines().toList());
        }
        return parse(reply.out());
    }

    static HostInstances parse(String output) {
        KeywordLines lines = KeywordLines.parse(output);
        List<PatroniProcess> processes = new ArrayList<>();
        List<Unreadable> unreadable = new ArrayList<>();
        List<String> stopped = new ArrayList<>();
        Set<String> unitsWithProcess = new HashSet<>();
        Set<String> unitsWithoutProcess = new HashSet<>();
        for (String enabled : lines.all("enabled")) {
            String[] fields = enabled.split(" ", -1);
            (fields[1].equals("active") ? unitsWithoutProcess : stopped).add(fields[0]);
        }
        lines.all("process").forEach(process -> unitsWithProcess.add(process.split(" ", -1)[1]));
        unitsWithoutProcess.removeAll(unitsWithProcess);
        stopped.removeAll(unitsWithProcess);
        // An active unit without a process of its own may have started Patroni in a container.
        Optional<String> wrapper =
                unitsWithoutProcess.stream().findFirst().filter(_ -> unitsWithoutProcess.size() == 1);
        for (String text : output.split("(?m)^(?=process )", -1)) {
            KeywordLines block = KeywordLines.parse(text);
            for (String process : block.all("process")) {
                String[] fields = process.split(" ", -1);
                Optional<String> unit = fields[1].equals("-") ? wrapper : Optional.of(fields[1]);
                try {
                    PatroniProcess found = new PatroniProcess(Long.parseLong(fields[0]), unit, config(block));
                    // As PID 1 of a container, Patroni forks.
                    if (processes.stream().noneMatch(found::isSameMember)) {
                        processes.add(found);
                    }
                } catch (Failure failure) {
                    unreadable.add(new Unreadable(unit, failure.what(), failure.help(), true));
                }
            }
        }
        if (unitsWithProcess.isEmpty()) {
            unitsWithoutProcess.forEach(unit -> unreadable.add(new Unreadable(
                    Optional.of(unit),
                    unit + " is active, but its process is not visible",
                    "set `become: true`",
                    true)));
        }
        List<Server> servers = lines.all("server").stream().map(Server::parse).toList();
        if (lines.all("user").contains("0")) {
            unreadable.replaceAll(instance -> new Unreadable(
                    instance.unit(),
                    instance.why(),
                    instance.help(),
                    servers.stream()
                            .anyMatch(server -> !server.hasScopeOf(processes)
                                    || instance.unit().orElse("-").equals(server.unit()))));
        }
        return new HostInstances(
                processes,
                unreadable,
                stopped,
                orphans(servers, processes, stopped),
                Set.copyOf(lines.all("affected")),
                new LocalEtcd(
                        lines.all("etcd"),
                        lines.all("names").stream()
                                .flatMap(names -> Stream.of(names.strip().split(" +", -1)))
                                .toList()));
    }

    private static List<Orphan> orphans(List<Server> servers, List<PatroniProcess> processes, List<String> stopped) {
        List<Orphan> orphans = new ArrayList<>();
        for (Server server : servers) {
            // A server that was started by hand may be a copy of a member's data, which no Patroni is meant to manage.
            boolean unmanaged = server.scope().isPresent()
                    ? !server.hasScopeOf(processes)
                    : processes.isEmpty() && !stopped.isEmpty();
            if (stopped.contains(server.unit())) {
                orphans.add(new Orphan(Optional.of(server.unit())));
            } else if (unmanaged) {
                orphans.add(new Orphan(stopped.stream().findFirst()));
            }
        }
        return orphans.stream().distinct().toList();
    }

    private static PatroniConfig config(KeywordLines block) throws Failure {
        List<String> denied = block.all("unreadable");
        if (!denied.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read " + denied.getFirst())
                    .help("check that the file exists, and set `become: true`");
        }
        Map<String, String> environment = new HashMap<>();
        for (String variable : decode(String.join("", block.all("environ"))).split("\0", -1)) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                environment.put(parts[0], parts[1]);
            }
        }
        PatroniConfig config = PatroniConfig.parse(
                        block.all("file").stream().map(HostInstances::decode).toList(), environment)
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, "its configuration is not valid YAML")
                        .help("fix the configuration, with which Patroni would not start"));
        if (config.apiUrl().isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "its configuration has no restapi.listen")
                    .help("set `become: true`, so that its environment can be read");
        }
        return config;
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /** Whether the targets of the query take down an instance in this unit. */
    public boolean isAffected(Optional<String> unit, List<Disruption.Target> targets) {
        return targets.contains(new Disruption.WholeHost())
                || unit.filter(affectedUnits::contains).isPresent();
    }

    /** Returns the process that now runs the same member as an earlier one. */
    public Optional<PatroniProcess> find(PatroniProcess earlier) {
        return processes.stream().filter(earlier::isSameMember).findFirst();
    }

    /** Fails if the configuration of an instance is unknown. */
    public List<PatroniProcess> requireReadable(String host) throws Failure {
        if (!unreadable.isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot query Patroni on " + host)
                    .why(unreadable.getFirst().why())
                    .help(unreadable.getFirst().help());
        }
        return processes;
    }
}
