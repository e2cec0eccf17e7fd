package dev.rappel.engine.plan;

import dev.rappel.engine.module.Handover;
import java.util.List;
import java.util.Optional;

/**
 * A cluster whose members a play interrupts, as its service guard saw it during planning.
 *
 * @param service the guard's name for the service
 * @param id the cluster's identity; empty if the guard could not query it
 * @param hosts the hosts whose members are interrupted, in the expected order
 * @param leader the host among them that leads the cluster
 * @param handover how the leader passes on its role first; empty if it keeps the role
 * @param warnings the text of the guard's notes; its hazards are among the play's notices
 */
public record GuardedCluster(
        String service,
        Optional<String> id,
        List<String> hosts,
        Optional<String> leader,
        Optional<Handover> handover,
        List<String> warnings) {
    public GuardedCluster {
        hosts = List.copyOf(hosts);
        warnings = List.copyOf(warnings);
    }
}
