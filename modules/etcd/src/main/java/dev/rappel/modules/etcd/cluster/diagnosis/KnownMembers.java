package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerMemberList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the member list, even without a quorum. {@code initial-cluster} is no source: etcd never updates it. */
public final class KnownMembers {
    private KnownMembers() {}

    /** Returns the quorum's list, or else the one that the hosts' members agree on; empty if there is none. */
    static List<ListedMember> find(Etcd etcd, ClusterState cluster) throws Failure, InterruptedException {
        if (!cluster.isOneCluster()) {
            return List.of();
        } else if (!cluster.listed().isEmpty()) {
            return cluster.listed();
        }
        return agreed(Parallel.all(
                etcd.host().partitionHosts(),
                each -> onHost(each, etcd.on(each).access().unit())));
    }

    /** @param lists one for each host; empty where none could be read */
    public static List<ListedMember> agreed(List<List<ListedMember>> lists) {
        List<List<ListedMember>> read =
                lists.stream().filter(list -> !list.isEmpty()).toList();
        long variants = read.stream()
                .map(list -> list.stream()
                        .collect(Collectors.groupingBy(
                                ListedMember::learner, Collectors.mapping(ListedMember::id, Collectors.toSet()))))
                .distinct()
                .count();
        return variants == 1 ? read.getFirst() : List.of();
    }

    static int countVoters(List<ListedMember> listed) {
        return (int) listed.stream().filter(member -> !member.learner()).count();
    }

    private static List<ListedMember> onHost(HostAccess host, String unit) throws InterruptedException {
        try {
            Optional<PeerMemberList.View> served = PeerMemberList.read(host, unit);
            if (served.isPresent()) {
                return served.get().members();
            }
            Optional<String> dataDir = new MemberDiscovery(BinaryVersionCache.persistent())
                    .on(host, unit)
                    .hostPath("data-dir");
            return dataDir.isEmpty()
                    ? List.of()
                    : HostDatabase.read(host, dataDir.get() + "/member/snap/db", BackendSummary::read)
                            .map(BackendSummary::members)
                            .orElse(List.of());
        } catch (Failure unreadable) {
            return List.of();
        }
    }
}
