package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import java.util.List;
import java.util.Optional;

/**
 * A member of a guarded service that a disruption takes down.
 *
 * @param host the host that the member runs on
 * @param privileges the user that its guard runs as on that host
 */
public record AffectedMember(String service, ServiceMember member, String host, RunAs privileges) {
    /** Identifies a cluster. Members that cannot be queried count as one cluster per service. */
    public record ClusterKey(String service, Optional<String> id) {}

    /** Returns the data that identifies this member across runs. */
    public Interruption.Member identity() {
        return new Interruption.Member(service, host, member.unit(), member.clusterId());
    }

    /** Returns the cluster as a claim on a host names it. */
    public HostClaim.Cluster claimed() {
        return new HostClaim.Cluster(service, member.clusterId());
    }

    public ClusterKey cluster() {
        return new ClusterKey(service, member.clusterId());
    }

    /** Whether this member and the other may belong to the same cluster. */
    public boolean mayShareClusterWith(AffectedMember other) {
        return identity().mayShareClusterWith(other.identity());
    }

    /** Returns the name under which a run locks the member's cluster. */
    public String lockName() {
        return service + " " + member.clusterId().orElse("");
    }

    /** Whether both describe the same member, possibly found at different times. */
    public boolean isSameMember(AffectedMember other) {
        return identity().isSame(other.identity());
    }

    /** Returns the other members in the list that are known to belong to this member's cluster. */
    public List<ServiceMember> peersAmong(List<AffectedMember> members) {
        return members.stream()
                .filter(other ->
                        member.clusterId().isPresent() && cluster().equals(other.cluster()) && !isSameMember(other))
                .map(AffectedMember::member)
                .toList();
    }

    /** Returns a verdict of the member's guard, in which a denial for lack of knowledge has become a hazard. */
    public GuardVerdict withUnknownAsHazard(GuardVerdict verdict) {
        if (!(verdict instanceof GuardVerdict.Denied denied)
                || denied.reason() != GuardVerdict.Reason.UNKNOWN_STATE
                || denied.remedy().isPresent()) {
            return verdict;
        }
        Hazard hazard = GuardHazards.CANNOT_ANSWER.of(denied.why()).about(service);
        return new GuardVerdict.Allowed(
                denied.seen(), true, Notices.of(denied.help().isEmpty() ? hazard : hazard.withRemedy(denied.help())));
    }

    /** Whether a change declares that it starts this member. */
    public boolean isStartedBy(Entry change) {
        return change.acts().stream()
                .flatMap(act -> act.effects(ServiceStart.class))
                .anyMatch(start -> member.isStartedBy(start.target()));
    }
}
