package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;
import java.util.Collection;

/**
 * Finds the units that stop together with a given unit, such as those with {@code Requires=} on it,
 * so that plans can list them and scripts can start them again.
 */
public final class DependentUnits {
    private DependentUnits() {}

    /** The shell functions that record stopped dependents until they are started again. */
    public static final String LISTS = ShellResource.compact(DependentUnits.class, "dependent-lists.sh");

    /**
     * Defines shell functions. {@code dependents UNIT} prints the active units that are transitively stopped or
     * restarted with UNIT. Each line holds a unit and the directive that creates the dependency, such as {@code
     * web.service Requires=}. {@code requiring UNIT} prints only the names, and {@code find_dependents UNIT} sets
     * variables instead.
     */
    public static final String SCRIPT = ShellResource.compact(DependentUnits.class, "dependents.sh");

    /**
     * Returns a suffix for the plan's "restart" or "stop" line that lists the dependent units, or an empty string if
     * there are none.
     *
     * @param dependents lines as printed by {@code dependents}
     */
    public static String describe(Collection<String> dependents) {
        return dependents.isEmpty()
                ? ""
                : ", and with it "
                        + String.join(
                                ", ",
                                dependents.stream()
                                        .map(line -> line.replaceFirst(" (.*)", " ($1)"))
                                        .sorted()
                                        .toList());
    }
}
