package dev.rappel.engine.module;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * One start of a service, as it was observed while it ran. A later observation is compared with it to detect a crash.
 *
 * @param unit its systemd unit; empty for a {@linkplain DisruptionHooks#process process} that only a module can observe
 * @param invocation changes with every start, as the InvocationID does; empty if it is unknown
 * @param restarts the unit's NRestarts; empty if it is unknown
 * @param needsProcess whether it must keep a process, as opposed to only staying active
 * @param failedDependents the units that depend on it and had already failed
 */
public record ServiceInstance(
        Optional<String> unit,
        String invocation,
        OptionalInt restarts,
        boolean needsProcess,
        List<String> failedDependents) {
    public ServiceInstance {
        failedDependents = List.copyOf(failedDependents);
    }

    /** @param properties returns a property as {@code systemctl show} prints it, or an empty string */
    public static ServiceInstance ofUnit(String unit, UnaryOperator<String> properties) {
        String pid = properties.apply("MainPID");
        boolean hasMainPid = pid.matches("[1-9][0-9]*");
        String invocation = properties.apply("InvocationID");
        String restarts = properties.apply("NRestarts");
        return new ServiceInstance(
                Optional.of(unit),
                invocation.isEmpty() && hasMainPid ? "process " + pid : invocation, // before systemd 232
                restarts.matches("[0-9]{1,9}") ? OptionalInt.of(Integer.parseInt(restarts)) : OptionalInt.empty(),
                hasMainPid,
                List.of());
    }

    /** Returns the expectation that a unit runs, in whichever invocation. */
    public static ServiceInstance anyOf(String unit) {
        return ofUnit(unit, _ -> "");
    }

    public static ServiceInstance ofProcess(String process) {
        return new ServiceInstance(Optional.empty(), process, OptionalInt.empty(), true, List.of());
    }

    public ServiceInstance needingProcess() {
        return new ServiceInstance(unit, invocation, restarts, true, failedDependents);
    }

    public ServiceInstance withFailedDependents(List<String> units) {
        return new ServiceInstance(unit, invocation, restarts, needsProcess, units);
    }

    /** Returns the unit, or else the process. */
    public String name() {
        return unit.orElse(invocation);
    }
}
