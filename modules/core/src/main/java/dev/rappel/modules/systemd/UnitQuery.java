package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;

/**
 * The script that reads the state of a unit. It prefers shell builtins, because each process
 * started costs 1 to 2 ms per host and task.
 */
final class UnitQuery {
    private UnitQuery() {}

    /**
     * Shared shell functions. $1 is the unit, and READS lists the files from the task's {@code reads} argument, one
     * per line.
     *
     * <p>{@code load} reads the systemd properties and sets {@code files} to the files that the unit is started from,
     * including missing ones. {@code reload} is {@code yes} if the unit needs a daemon-reload, and {@code triggered}
     * if only a unit that it triggers needs one.
     *
     * <p>The files that a process was started from are recorded under {@code /run/rappel/units} with the unit's
     * InvocationID. If there is no record, file timestamps are used instead. A {@code stamp} is a file's ctime,
     * device, inode and size, and is used to detect whether the file has changed since it was hashed. The record
     * contains the InvocationID with a hash of all file contents, then the stamps, then a separator line, and finally
     * each stamp with its file's hash.
     */
    static final String COMMON = UnreadUnitFiles.SCRIPT + ShellResource.text(UnitQuery.class, "unit-functions.sh");

    /**
     * Prints this unit's failed dependents with their failure times, except those with a pending
     * job. For example, Debian's {@code postgresql} runs nothing itself and stays active even if
     * {@code postgresql@16-main} fails.
     */
    static final String FAILED_DEPENDENTS = ShellResource.text(UnitQuery.class, "failed-dependents.sh");

    /** Prints the state of a unit. $1 unit, then drop-in names. */
    static final String OBSERVE = "# How a unit is\n" + COMMON + DependentUnits.SCRIPT + FAILED_DEPENDENTS
            + ShellResource.text(UnitQuery.class, "unit-query.sh");
}
