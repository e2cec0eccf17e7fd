package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;

/** The scripts that change and watch units. Each operation takes one round trip. */
final class UnitScripts {
    private UnitScripts() {}

    /**
     * Writes a drop-in. $1 unit, $2 name, $3 content. An existing file keeps its owner and mode, because it may contain a
     * password.
     */
    static final String DROP_IN = ShellResource.text(UnitScripts.class, "drop-in.sh");

    /** Removes the temporary files of a drop-in, and its directory if that is empty. $1 unit, $2 name. */
    static final String CLEAN_UP_DROP_IN = """
        d=/etc/systemd/system/$1.d
        rm -f -- "$d/.$2.new".*
        rmdir -- "$d" 2>/dev/null || :
        """;

    static final String RELOAD = "systemctl daemon-reload\n";

    /**
     * Records the running dependents that stop with a unit, so that rollback can start them again.
     */
    static final String DEPENDENTS = DependentUnits.SCRIPT + """
        with=/run/rappel/with/$u
        note_dependents() {
          rm -f "$with"
          running=$(IFS=" $nl"; set +f; requiring "$u")
          [ -z "$running" ] || { mkdir -p "${with%/*}" && printf '%s\\n' "$running" > "$with"; }
        }
        """;

    /**
     * Records the dependents that had failed before the unit was started, so that new failures can be detected. A
     * dependent that fails again is recognized by its new timestamp.
     */
    private static final String NOTE_FAILED = """
        failed=/run/rappel/failed/$u
        note_failed() { mkdir -p "${failed%/*}" && failed_dependents > "$failed"; }
        """;

    /** Enqueues a job without waiting for it. $1 unit, $2 start, restart or stop. */
    static final String ENQUEUE_JOB = "# Starts or stops a unit\n"
            + UnitQuery.COMMON
            + DEPENDENTS
            + UnitQuery.FAILED_DEPENDENTS
            + NOTE_FAILED
            + ShellResource.text(UnitScripts.class, "unit-enqueue-job.sh");

    /**
     * Polls a unit for up to a second. $1 unit, $2 active or inactive. An active unit is checked again after 250 ms
     * to confirm that its process and invocation are unchanged. During that delay, the script records the files that
     * the unit was started from.
     */
    static final String WATCH = "# Whether a unit is up and stays up, or down\n"
            + UnitQuery.COMMON
            + UnitQuery.FAILED_DEPENDENTS
            + NOTE_FAILED
            + ShellResource.text(UnitScripts.class, "unit-watch.sh");

    /**
     * Prints why systemd did not start a unit. The output is the unmet condition, or the word {@code requires}
     * followed by the required units that did not start, or nothing. $1 unit, $2 seconds of journal to search.
     * systemd unloads an unreferenced unit immediately, so the journal may be the only source, and before systemd 250
     * it omits the condition's name.
     */
    // The journal messages come from job_finish_and_invalidate() in systemd's job.c.
    static final String NOT_STARTED = ShellResource.text(UnitScripts.class, "not-started.sh");

    /**
     * Prints a unit's recent journal, possibly from several invocations. $1 unit, $2 seconds to
     * look back. Avoids {@code -u}, which misses exec errors because the process exits before
     * journald can attribute it to the unit.
     */
    static final String JOURNAL = """
        timeout 10 journalctl --sync 2>/dev/null
        # What the program said itself may come a moment later than that it ended.
        i=0
        while [ $i -lt 5 ] && [ -z "$(journalctl -q --no-pager -o cat -n 1 --since "-$2s" _SYSTEMD_UNIT="$1")" ]; do
          i=$((i + 1)); sleep 0.1
        done
        journalctl -q --no-pager -o cat -n 20 --since "-$2s" _SYSTEMD_UNIT="$1" + UNIT="$1"
        """;

    /**
     * Restores a unit's run state. $1 unit, $2 the previous InvocationID (empty if the unit was not running), $3
     * whether the process matched the files on disk, $4 the previous ActiveState. If this run installed the unit,
     * rollback has already deleted the unit file, so systemd accepts a stop request only while the unit is still
     * running.
     */
    static final String RESTORE_RUN_STATE = "# Brings a unit back to how it ran\n" + UnitQuery.COMMON + DEPENDENTS
            + ShellResource.text(UnitScripts.class, "unit-restore-run-state.sh");
}
