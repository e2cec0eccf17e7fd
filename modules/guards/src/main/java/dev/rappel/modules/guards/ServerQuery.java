package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Runs a guard file's scripts on one host, and adds up how long its probes take. */
record ServerQuery(GuardDefinition file, GuardSettings settings, HostAccess host, ProbeTime time) {

    /** The script is passed in the environment, where a search for the server's arguments does not find it. */
    private static final String RUN = """
            bash -euc 'export -n rappel_functions rappel_script; eval "$rappel_functions"; eval "$rappel_script"' "$1" </dev/null
            """;

    /** With this status, a probe says that the server belongs to a kind of cluster that it cannot judge. */
    private static final int UNSUPPORTED_STATUS = 78;

    enum Reason implements Failure.Reason {
        UNSUPPORTED_CLUSTER
    }

    /** A plan examines each member several times. */
    private static final Duration PLANNING_MAX_AGE = Duration.ofSeconds(20);

    ServerQuery(GuardDefinition file, GuardSettings settings, HostAccess host) {
        this(file, settings, host, new ProbeTime());
    }

    /** What a probe printed, and what that means. */
    record Reply(Sighting sighting, List<String> output) {}

    GuardVariables variables() throws Failure {
        return GuardVariables.of(file.document(), settings, host.name());
    }

    /** Finds the host's servers, and the states of the file's units. */
    ServerProcesses processes() throws Failure, InterruptedException {
        return find(file.document().units());
    }

    /** Finds the host's servers, and the state of one's unit. */
    ServerProcesses processes(String unit) throws Failure, InterruptedException {
        boolean nested = Disruption.NESTED_SYSTEMS.equals(new Disruption.Unit(unit));
        return find(nested || ServerProcesses.isUnit(unit) ? List.of(unit) : List.of());
    }

    private ServerProcesses find(List<String> units) throws Failure, InterruptedException {
        return ServerProcesses.parse(
                file.service(),
                host.name(),
                host.run(ServerProcesses.script(file.document().process(), units, List.of())));
    }

    /** @throws Failure if the host is unreachable, or a variable is invalid */
    Reply probe(ServerProcesses processes, String unit) throws Failure, InterruptedException {
        if (!processes.running().contains(unit)) {
            return new Reply(new Sighting.Absent(), List.of());
        }
        GuardVariables variables = variables();
        List<String> output = List.of();
        try {
            Script script = script("probe", file.document().probe(), variables, processes, unit, Map.of());
            ScriptResult result = run(
                    "probe",
                    script.withImpact(
                            host.isPlanning()
                                    ? new Script.Impact.Shared("probe " + script.environment(), PLANNING_MAX_AGE)
                                    : Script.Impact.NONE));
            output = result.lines();
            requireSuccess("probe", result);
            Optional<MemberList> list = ProbeParser.parse(file, result.out());
            return new Reply(
                    list.isEmpty()
                            ? new Sighting.Standalone()
                            : new Sighting.Clustered(ClusterView.of(file, list.get())),
                    output);
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return new Reply(new Sighting.Unknown(failure), output);
        }
    }

    /** Queries the server of a unit as it is now. */
    Sighting probe(String unit) throws Failure, InterruptedException {
        return probe(processes(unit), unit).sighting();
    }

    void handOver(String unit, ListedMember successor) throws Failure, InterruptedException {
        Map<String, String> names = Map.of(
                "SUCCESSOR",
                successor.name(),
                "SUCCESSOR_ADDRESS",
                successor.address().orElse(""));
        requireSuccess(
                "handover",
                run(
                        "handover",
                        script(
                                "handover",
                                file.document().handover().orElseThrow(),
                                variables(),
                                processes(unit),
                                unit,
                                names)));
    }

    private Script script(
            String key,
            String text,
            GuardVariables variables,
            ServerProcesses processes,
            String unit,
            Map<String, String> more)
            throws Failure {
        List<String> pids = processes.pids().getOrDefault(unit, List.of());
        if (pids.size() != 1) {
            throw file.failure(
                            "process",
                            (pids.isEmpty() ? "no process" : "more than one process") + " of " + unit
                                    + " matches the guard's `process` pattern")
                    .help("compare the pattern with the arguments that `ps` shows");
        }
        SequencedMap<String, Value> environment = new LinkedHashMap<>(variables.environment());
        environment.put("PID", new Value.Text(pids.getFirst()));
        environment.put("UNIT", new Value.Text(ServerProcesses.isUnit(unit) ? unit : ""));
        more.forEach((name, value) -> environment.put(name, new Value.Text(value)));
        environment.put("rappel_functions", new Value.Text(file.document().functions()));
        environment.put("rappel_script", new Value.Text(text));
        return new Script(ProbeTime.measuring(RUN), List.of(new Value.Text(key)), environment, variables.probeTimeout())
                .running(List.of(new Value.Text(text)));
    }

    private ScriptResult run(String key, Script script) throws Failure, InterruptedException {
        Countdown deadline = Countdown.realTime(script.deadline());
        try {
            return time.record(host.run(script));
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.FAILED) {
                throw failure;
            }
            if (!deadline.isOver()) {
                throw file.failure(key, "the " + key + " failed")
                        .why(failure.getMessage())
                        .help(failure.help())
                        .cause(failure);
            }
            time.add(script.deadline());
            throw file.failure(key, "the " + key + " did not finish within " + DurationText.print(script.deadline()))
                    .help("if the service is just slow, raise " + file.service() + "_probe_timeout")
                    .cause(failure);
        }
    }

    private void requireSuccess(String key, ScriptResult result) throws Failure {
        if (!result.ok()) {
            List<String> errors = new ScriptResult(result.status(), "", result.err()).lastLines();
            Failure failure = file.failure(key, "the " + key + " exited with status " + result.status())
                    .why(errors.isEmpty() ? "" : errors.getLast().strip())
                    .evidence(errors);
            throw result.status() == UNSUPPORTED_STATUS ? failure.reason(Reason.UNSUPPORTED_CLUSTER) : failure;
        }
    }
}
