package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whether the cluster of a play's hosts has lost its quorum, by the rules of a restore.
 *
 * @param doubts the members that serve, or may serve
 * @param hasExcludedMembers whether the cluster has members on other hosts
 */
public record QuorumEvidence(List<ClusterProblem> doubts, boolean hasExcludedMembers) {
    /** @param excludedHosts the addresses of the inventory's hosts that are not in the play, by name */
    public static QuorumEvidence of(Etcd etcd, MemberDiscovery discovery, Map<String, String> excludedHosts)
            throws Failure, InterruptedException {
        List<HostAccess> hosts = etcd.host().partitionHosts();
        List<QuorumProbe> probes =
                Parallel.all(hosts, each -> QuorumProbe.at(each, etcd.on(each).access(), QuorumProbe.FULL_TIMEOUT));
        List<MemberToRestore> members = Parallel.all(
                hosts,
                each -> MemberToRestore.on(
                        each, discovery, etcd.on(each).access().unit(), Optional.empty()));
        String initialCluster = members.stream().map(MemberToRestore::inCluster).collect(Collectors.joining(","));
        Predicate<ListedMember> included = listed -> ExcludedMember.isIncluded(listed, members, initialCluster);
        List<ExcludedMemberProbe> excluded = ExcludedMemberProbe.all(
                ExcludedMember.of(members, initialCluster, List.of(), excludedHosts),
                hosts,
                etcd.connections(),
                included,
                QuorumProbe.FULL_TIMEOUT);
        return of(
                probes,
                new ExcludedHostCheck(
                                discovery, members.getFirst(), etcd.connections(), included, QuorumProbe.FULL_TIMEOUT)
                        .refine(excluded, etcd.host(), excludedHosts),
                members);
    }

    static QuorumEvidence of(
            List<QuorumProbe> probes, List<ExcludedMemberProbe> excluded, List<MemberToRestore> members) {
        List<ClusterProblem> doubts = new ArrayList<>();
        for (QuorumProbe probe : probes) {
            if (probe.serves()) {
                doubts.add(new ClusterProblem(probe.host(), "it is serving", ""));
            } else if (QuorumProbe.inconclusive(probes).contains(probe)) {
                doubts.add(new ClusterProblem(probe.host(), "it may be serving", ""));
            }
        }
        for (ExcludedMemberProbe probe : excluded) {
            if (probe.problem(members).isPresent()) {
                doubts.add(new ClusterProblem(
                        probe.member().name(),
                        (probe.finding() == ExcludedMemberProbe.Finding.SERVES ? "it is" : "it may be")
                                + " serving, and its host is not in the play",
                        "include the hosts of all members, without -l"));
            }
        }
        return new QuorumEvidence(doubts, excluded.stream().anyMatch(probe -> probe.isRelatedTo(members)));
    }

    public boolean provesLoss() {
        return doubts.isEmpty();
    }
}
