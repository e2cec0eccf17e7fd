package dev.rappel.modules.etcd.impact;

import java.util.Optional;
import java.util.Set;

/**
 * What a plan does to one cluster.
 *
 * @param restarted the hosts whose members stop and start again
 * @param reboots whether some of them do so with their host
 * @param holdObstacle why the clients cannot be held during a transfer, although the settings ask for that
 */
public record PlannedWork(
        Set<NoticeableStep> steps, Set<String> restarted, boolean reboots, Optional<String> holdObstacle) {
    public PlannedWork {
        steps = Set.copyOf(steps);
        restarted = Set.copyOf(restarted);
    }
}
