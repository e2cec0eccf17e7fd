package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.member.peer.PeerMemberList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members that run without a leader, and what keeps them from electing one. A member that has had no leader since
 * it started accepts clients without answering them, but its peer port answers.
 *
 * @param waiting the hosts of such members
 */
record LeaderlessMembers(Set<String> waiting, List<ClusterProblem> causes) {
    private static final String HELP =
            "members connect to the URLs in the member list, whatever their options say: make them reachable there";

    private record Finding(String host, PeerMemberList.View view, Map<Long, String> unreachable) {}

    /** Queries nothing if a voter serves. */
    static LeaderlessMembers find(Etcd etcd, ClusterState cluster) throws Failure, InterruptedException {
        Set<String> silent = cluster.unresponsive().stream()
                .filter(report -> report.reason() == MemberReason.TIMEOUT)
                .map(MemberReport::host)
                .collect(Collectors.toSet());
        List<HostAccess> suspects = etcd.host().partitionHosts().stream()
                .filter(each -> cluster.healthyVoters().isEmpty())
                .filter(each -> silent.contains(each.name())
                        || cluster.on(each.name())
                                .filter(member -> member.status().leader() == 0)
                                .isPresent())
                .toList();
        List<Finding> findings = Parallel.all(
                        suspects, each -> probe(each, etcd.on(each).access().unit()))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        // A peer that is down is reported as such.
        List<ClusterProblem> causes = findings.stream()
                .flatMap(peer -> findings.stream()
                        .flatMap(caller -> Stream.ofNullable(
                                caller.unreachable.get(peer.view.self().id())))
                        .distinct()
                        .map(why -> new ClusterProblem(
                                peer.host,
                                "it runs, but its peers cannot connect to its URL in the member list, %s (it listens at %s)"
                                        .formatted(
                                                why,
                                                String.join(
                                                        ", ",
                                                        peer.view.listener().listenUrls())),
                                HELP)))
                .toList();
        return new LeaderlessMembers(
                findings.stream().map(Finding::host).filter(silent::contains).collect(Collectors.toSet()), causes);
    }

    private static Optional<Finding> probe(HostAccess host, String unit) throws InterruptedException {
        try {
            Optional<PeerMemberList.View> view = PeerMemberList.read(host, unit);
            return view.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Finding(
                            host.name(),
                            view.get(),
                            PeerMemberList.unreachablePeers(
                                    host, unit, view.get().peers())));
        } catch (Failure unknown) {
            return Optional.empty();
        }
    }
}
