package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * What all service guards have found on one host.
 *
 * @param serving see {@link MembersOnHost#serving}
 * @param down the services that have a member there which does not serve
 * @param failures why a guard could not examine the host, by service
 */
public record HostSurvey(List<AffectedMember> serving, Set<String> down, Map<String, Failure> failures) {
    public static final HostSurvey EMPTY = new HostSurvey(List.of(), Set.of(), Map.of());

    public HostSurvey {
        serving = List.copyOf(serving);
        down = Set.copyOf(down);
        failures = Map.copyOf(failures);
    }

    /**
     * Examines a host. That takes one round trip if it has no member.
     *
     * @throws Failure if the host is unreachable
     */
    public static HostSurvey take(List<ServiceGuard> guards, HostAccess host, RunAs privileges, GuardSettings settings)
            throws Failure, InterruptedException {
        Map<String, Failure> failures = new HashMap<>();
        SequencedMap<ServiceGuard, Script> scripts = new LinkedHashMap<>();
        for (ServiceGuard guard : guards) {
            try {
                scripts.put(guard, guard.detection(host.name(), List.of(new Disruption.WholeHost()), settings));
            } catch (Failure invalid) {
                failures.put(guard.service(), invalid);
            }
        }
        List<AffectedMember> serving = new ArrayList<>();
        Set<String> down = new HashSet<>();
        ObservationBatch detections = new ObservationBatch(host, List.copyOf(scripts.values()), System::nanoTime);
        for (ServiceGuard guard : scripts.keySet()) {
            try {
                MembersOnHost members = guard.membersOn(host, settings, detections.next());
                members.serving()
                        .forEach(member ->
                                serving.add(new AffectedMember(guard.service(), member, host.name(), privileges)));
                if (members.anyDown()) {
                    down.add(guard.service());
                }
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                failures.put(guard.service(), failure);
            }
        }
        return new HostSurvey(serving, down, failures);
    }

    /** Returns the serving members that are not among these. */
    public List<AffectedMember> servingExcept(List<AffectedMember> others) {
        return serving.stream()
                .filter(member -> others.stream().noneMatch(member::isSameMember))
                .toList();
    }

    /** Whether the host is known to have no member of any service. */
    public boolean isEmpty() {
        return equals(EMPTY);
    }
}
