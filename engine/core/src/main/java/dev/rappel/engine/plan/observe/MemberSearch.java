package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Queries guards for the members that go down with some targets. Their detections share one round trip. */
record MemberSearch(
        List<ServiceGuard> guards, List<Disruption.Target> targets, RunAs privileges, GuardSettings settings) {

    @FunctionalInterface
    private interface Query {
        List<ServiceMember> of(ServiceGuard guard, ScriptResult detected) throws Failure, InterruptedException;
    }

    /** @param waits see {@link ServiceGuard#awaitAffectedMembers} */
    DisruptedMembers find(HostAccess host, boolean waits) throws Failure, InterruptedException {
        return find(
                host,
                (guard, detected) -> waits
                        ? guard.awaitAffectedMembers(host, targets, settings, detected)
                        : guard.affectedMembers(host, targets, settings, detected));
    }

    /** See {@link ServiceGuard#affectedMembersNow}. */
    DisruptedMembers findNow(HostAccess host) throws Failure, InterruptedException {
        return find(host, (guard, detected) -> guard.affectedMembersNow(host, targets, settings, detected));
    }

    /** Returns the guards for which {@link ServiceGuard#hasServerAmong} holds. */
    List<ServiceGuard> guardsWithServer(HostAccess host) throws Failure, InterruptedException {
        if (targets.isEmpty()) {
            return List.of();
        }
        ObservationBatch batch = detect(host);
        List<ServiceGuard> found = new ArrayList<>();
        for (ServiceGuard guard : guards) {
            if (guard.hasServerAmong(host, targets, settings, batch.next())) {
                found.add(guard);
            }
        }
        return List.copyOf(found);
    }

    private ObservationBatch detect(HostAccess host) throws Failure, InterruptedException {
        List<Script> scripts = new ArrayList<>();
        for (ServiceGuard guard : guards) {
            scripts.add(guard.detection(host.name(), targets, settings));
        }
        return new ObservationBatch(host, scripts, System::nanoTime);
    }

    DisruptedMembers repeat(HostAccess host, DisruptedMembers earlier) throws Failure, InterruptedException {
        return find(host, (guard, detected) -> {
            List<AffectedMember> known = earlier.guardedOf(guard.service());
            if (earlier.stillHolds(guard.service(), detected)) {
                return known.stream().map(AffectedMember::member).toList();
            }
            // The first search has already waited for a cluster that has no quorum.
            return known.isEmpty()
                            && guard.affectedMembersNow(host, targets, settings, detected)
                                    .isEmpty()
                    ? List.of()
                    : guard.affectedMembers(host, targets, settings, detected);
        });
    }

    private DisruptedMembers find(HostAccess host, Query query) throws Failure, InterruptedException {
        if (targets.isEmpty()) {
            return DisruptedMembers.of(List.of());
        }
        ObservationBatch batch = detect(host);

        Map<String, ScriptResult> detections = new HashMap<>();
        List<AffectedMember> guarded = new ArrayList<>();
        List<DownMember> down = new ArrayList<>();
        for (ServiceGuard guard : guards) {
            String service = guard.service();
            ScriptResult detected = batch.next();
            detections.put(service, detected);
            List<ServiceMember> members = query.of(guard, detected);
            members.forEach(member -> guarded.add(new AffectedMember(service, member, host.name(), privileges)));
            guard.downUnits(host.name(), targets, detected, members)
                    .forEach(unit -> down.add(new DownMember(service, host.name(), unit, privileges)));
        }
        return new DisruptedMembers(Optional.of(this), detections, guarded, down);
    }
}
