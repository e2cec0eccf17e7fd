package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks that a member has returned to its cluster. One that was started with {@code force-new-cluster} keeps its IDs and
 * its data, and differs only in its member list.
 *
 * <p>Tasks may change that list while the member is down. That takes a quorum of its peers, so one of them remains. The
 * member's linearizable read has shown that the members on its list agree with it.
 */
final class MemberListCheck {
    private MemberListCheck() {}

    /** Returns a mutable set with the IDs of the other members. */
    static Set<Long> peersOf(ClusterState cluster, Optional<MemberStatus> self) {
        return cluster.listed().stream()
                .map(ListedMember::id)
                .filter(id -> self.filter(status -> status.id() != id).isPresent())
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
    }

    /** @param formerPeers empty if an earlier run has interrupted the member; the play's other hosts then tell */
    static void require(Etcd etcd, Set<Long> formerPeers) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        ClusterState own = etcd.survey(Scope.MEMBER, Wait.FULL);
        if (own.listed().isEmpty()) {
            host.expireObservations(); // The shared answer may be from before it served.
            own = etcd.survey(Scope.MEMBER, Wait.FULL);
        }
        List<Long> listed = own.listed().stream().map(ListedMember::id).toList();
        boolean left = formerPeers.isEmpty()
                ? listed.size() == 1
                        && isListedWithOthers(etcd, own.answered().getFirst().status())
                : !listed.isEmpty() && Collections.disjoint(listed, formerPeers);
        if (left) {
            throw Failure.of(Failure.Kind.FAILED, "etcd on " + host.name() + " has left its cluster")
                    .why("its member list has none of its former peers, as after a start with force-new-cluster")
                    .help(
                            "stop it, so that it takes no writes; remove that option, start the peers that have exited, and run etcd-health.yml");
        }
    }

    private static boolean isListedWithOthers(Etcd etcd, MemberStatus self) throws Failure, InterruptedException {
        return ClusterQuery.of(etcd.host().partitionHosts(), etcd.connections(), Wait.BRIEF).answered().stream()
                .anyMatch(other -> other.status().cluster() == self.cluster()
                        && other.status().id() != self.id());
    }

    /** Whether the cluster has removed the member, and its host now runs a new one. */
    static boolean hasRejoined(Etcd etcd, long formerId) throws Failure, InterruptedException {
        List<Long> listed = etcd.survey(Scope.CLUSTER, Wait.BRIEF).listed().stream()
                .map(ListedMember::id)
                .toList();
        return !listed.contains(formerId) && listed.size() > 1;
    }
}
