package dev.rappel.engine.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * What systemd reports about a unit: the one query from which {@link Liveness} decides whether a service is up.
 *
 * @param lines in the form NAME=VALUE; empty if the host does not tell
 */
public record UnitStatus(String unit, List<String> lines) {
    private static final String SCRIPT = ShellResource.compact(UnitStatus.class, "unit-status.sh");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Set<String> ACTIVE_STATES = Set.of("active", "reloading", "refreshing");

    public UnitStatus {
        lines = List.copyOf(lines);
    }

    /** Queries units in one round trip. Returns a status for each. */
    public static SequencedMap<String, UnitStatus> query(HostAccess host, List<String> units)
            throws Failure, InterruptedException {
        SequencedMap<String, UnitStatus> statuses = new LinkedHashMap<>();
        if (units.isEmpty()) {
            return statuses;
        }
        Value[] names = units.stream().map(Value.Text::new).toArray(Value[]::new);
        String[] blocks = host.run(Script.of(SCRIPT, TIMEOUT, names).withImpact(Script.Impact.NONE))
                .out()
                .split("(?m)^--\n", -1);
        for (int i = 0; i < units.size(); i++) {
            List<String> lines = i + 1 < blocks.length ? blocks[i + 1].lines().toList() : List.of();
            statuses.put(units.get(i), new UnitStatus(units.get(i), lines));
        }
        return statuses;
    }

    public static UnitStatus query(HostAccess host, String unit) throws Failure, InterruptedException {
        return query(host, List.of(unit)).firstEntry().getValue();
    }

    /** Describes a process that has no unit in the same terms, so that the same rule applies to it. */
    public static UnitStatus ofProcess(Optional<String> process) {
        return new UnitStatus(
                "",
                process.map(name -> List.of("ActiveState=active", "Populated=yes", "InvocationID=" + name))
                        .orElse(List.of("ActiveState=inactive")));
    }

    /** Returns a property, or an empty string if it is unknown. */
    public String get(String property) {
        return all(property).stream().findFirst().orElse("");
    }

    private List<String> all(String property) {
        return lines.stream()
                .filter(line -> line.startsWith(property + "="))
                .map(line -> line.substring(property.length() + 1))
                .toList();
    }

    public boolean isActive() {
        return ACTIVE_STATES.contains(get("ActiveState"));
    }

    /** Whether the unit is active with a main PID, so that systemd notices when that process exits. */
    public boolean hasMainProcess() {
        return isActive() && instance().needsProcess();
    }

    /** Whether the unit is active with any process, as after an init script. */
    public boolean hasProcesses() {
        return hasMainProcess() || (isActive() && get("Populated").equals("yes"));
    }

    /** Returns the present invocation, for a later comparison. */
    public ServiceInstance instance() {
        return ServiceInstance.ofUnit(unit, this::get).withFailedDependents(all("FailedDependent"));
    }

    /** Returns a failure that says how the main process has ended, with the last log lines. */
    public Failure failure(String what) {
        // CLD_EXITED, CLD_KILLED and CLD_DUMPED of waitid(2).
        String why = switch (get("ExecMainCode")) {
            case "1" -> "the main process of " + unit + " exited with status " + get("ExecMainStatus");
            case "2", "3" -> "signal " + get("ExecMainStatus") + " killed the main process of " + unit;
            default ->
                unit + " was not running" + (get("UnitFileState").equals("disabled") ? ", and is not enabled" : "");
        };
        return Failure.of(Failure.Kind.FAILED, what)
                .why(why)
                .help("check the service's log and journalctl -u " + unit)
                .evidence(all("Log"));
    }

    /** Like {@link #failure(String)}, for a unit that {@link Liveness} has found not to be up. */
    public Failure failure(String what, Liveness liveness) {
        Failure failure = failure(what);
        return failure.why(
                switch (liveness) {
                    case FAILED -> failure.why();
                    case DEPENDENT_FAILED -> liveness.description() + ": " + String.join(", ", all("FailedDependent"));
                    default -> liveness.description();
                });
    }
}
