package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;

/** A {@link SimulatedGuard} whose members may be down, and whose search for them is a step of a {@link SiteRun}. */
record SiteGuard(SimulatedGuard guard, SiteRun run) implements ServiceGuard {
    @Override
    public String service() {
        return guard.service();
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return guard.detection(host, targets, settings);
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        // The plan and the search for peers query several hosts at once, so they cannot be steps.
        if (host instanceof TaskHostAccess && !targets.equals(List.of(new Disruption.WholeHost()))) {
            run.findMember(host.name());
        }
        return guard.affectedMembers(host, targets, settings, detected);
    }

    @Override
    public List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected) {
        return affected.isEmpty() ? List.of(SimulatedGuard.UNIT.name()) : List.of();
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings) {
        return guard.findMember(host, unit, clusterId, settings);
    }
}
