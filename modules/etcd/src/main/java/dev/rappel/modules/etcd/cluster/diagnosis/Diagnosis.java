package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The condition of a cluster, and what to do next. Performs no I/O.
 *
 * <p>The first rule that applies decides, because a later one may see only its consequences. Five invariants hold:
 *
 * <ul>
 *   <li>A remedy does not need what it repairs: members are started by commands on their hosts, and a playbook that needs a
 *       quorum is named only if there is one.
 *   <li>Nothing is started or moved beside an etcd that may be the real member.
 *   <li>A member that serves is restarted by a playbook. Where only a person can interrupt it, the remedy says so.
 *   <li>A member is replaced only while a quorum has the data.
 *   <li>A restore is named only if the files, or the operator, show that no quorum has the data. What is unknown counts as
 *       intact.
 * </ul>
 *
 * @param remedies empty if the cluster is healthy, or if the help of its problems is all that is known
 */
public record Diagnosis(ClusterCondition condition, List<Remedy> remedies) {
    public static Diagnosis of(ClusterEvidence evidence) {
        if (evidence.problems().isEmpty()) {
            return new Diagnosis(ClusterCondition.HEALTHY, List.of());
        }
        ClusterCondition condition = ClusterCondition.of(evidence);
        AccessRemedies access = new AccessRemedies(evidence);
        DataRemedies data = new DataRemedies(evidence, condition);
        MemberRemedies members = new MemberRemedies(evidence, data);
        Stream<Supplier<List<Remedy>>> rules = Stream.of(
                data::split,
                access::login,
                access::severalClusters,
                access::excludedHosts,
                access::unexplainedServers,
                access::expiredCertificates,
                data::conflictingHistories,
                data::lostMajority,
                members::down,
                members::undialable,
                members::forcedNewCluster,
                data::lostMembers,
                data::missingHosts,
                members::silent,
                data::divergence,
                data::outsiders,
                data::noSpace,
                access::unreachableHosts);
        return new Diagnosis(
                condition,
                rules.map(Supplier::get).filter(found -> !found.isEmpty()).findFirst().orElse(List.of()).stream()
                        .map(remedy -> withInterruption(remedy, evidence))
                        .toList());
    }

    private static Remedy withInterruption(Remedy remedy, ClusterEvidence evidence) {
        boolean stops = evidence.where(evidence::serves).stream()
                .map(HostEvidence::stop)
                .anyMatch(remedy.actions()::contains);
        return stops ? remedy.with(Remedy.Interruption.STOP) : remedy;
    }

    /** Renders the remedies without the operator's inventory and options. */
    public Optional<String> help() {
        return remedies.stream()
                .flatMap(remedy -> remedy.lines().stream())
                .reduce((first, second) -> first + "\n" + second);
    }
}
