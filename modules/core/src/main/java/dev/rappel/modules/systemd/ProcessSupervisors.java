package dev.rappel.modules.systemd;

import dev.rappel.engine.module.Disruption;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.stream.Stream;

/** Finds what supervises a process, and which units a disruption takes down. Service guards compare the two. */
public final class ProcessSupervisors {
    /** Defines the shell function {@code is_nested PID}. */
    private static final String NESTED = ScriptFactory.text(ProcessSupervisors.class, "nested.sh");

    /** Defines the shell functions {@code find_supervisor PID} and {@code print_affected UNIT...}. */
    public static final String SCRIPT =
            DependentUnits.SCRIPT + NESTED + ScriptFactory.text(ProcessSupervisors.class, "supervisors.sh");

    private ProcessSupervisors() {}

    /** Returns the names of the units among the targets, as arguments for {@code print_affected}. */
    public static Stream<String> unitNames(List<Disruption.Target> targets) {
        return targets.stream()
                .flatMap(target -> target instanceof Disruption.Unit(String name) ? Stream.of(name) : Stream.empty());
    }
}
