package dev.rappel.modules.etcd.cluster.impact;

import java.util.Optional;
import java.util.Set;

/**
 * What a plan does to one cluster.
 *
 * @param restarted the hosts whose members stop and start again
 * @param interruption what keeps some of them down for longer than their own restart
 * @param holdObstacle why the clients cannot be held during a transfer, although the settings ask for that
 * @param closesConnections whether etcd's own modules stop the members, and so close their clients' connections
 */
public record PlannedWork(
        Set<NoticeableStep> steps,
        Set<String> restarted,
        Interruption interruption,
        Optional<String> holdObstacle,
        boolean closesConnections) {
    /** From the shortest to the longest. */
    public enum Interruption {
        RESTART,
        REBOOT,
        /** One act stops the member, and it is left to a later one to start it. */
        STOP
    }

    public PlannedWork {
        steps = Set.copyOf(steps);
        restarted = Set.copyOf(restarted);
    }
}
