package dev.rappel.modules.guards;

import java.util.List;

/** Why a server is guarded. That decides what happens if its guard cannot answer, or its cluster is new. */
sealed interface Basis {
    /** The host names the file. What the guard cannot allow is refused. */
    record Named() implements Basis {}

    /**
     * A bundled guard has found the server in a cluster, now or earlier in the job.
     *
     * @param pids its processes at that time; empty if they are unknown
     */
    record Detected(List<String> pids) implements Basis {}

    /** A bundled guard cannot query the server, but this shows that it has peers. */
    record Suspected(String evidence) implements Basis {}
}
