package dev.rappel.engine.command;

import java.util.List;

/** The processes that a command signals or stops. */
public record Kill(List<ProcessSelector> processes, Manner manner) {
    public Kill {
        processes = List.copyOf(processes);
    }

    /** What happens to the processes. */
    public enum Manner {
        /** The command returns once they have ended, as {@code docker stop} does. */
        AWAITED,
        /** They get a signal to end, and may still serve when the command returns. */
        TERMINATE,
        /** They get a signal such as SIGHUP, which ends only those that do not handle it. */
        RELOAD,
        /** They are suspended. */
        SUSPEND
    }

    public boolean endsProcesses() {
        return manner == Manner.AWAITED || manner == Manner.TERMINATE;
    }

    static Kill awaiting(ProcessSelector processes) {
        return new Kill(List.of(processes), Manner.AWAITED);
    }
}
