package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdError;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.rpc.RpcReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Changes the list of a cluster's members, through one that serves.
 *
 * <p>etcd refuses while members have not all been in touch for 5 seconds (server.go, {@code
 * HealthInterval}), as after a restart, and a learner's vote until it has the leader's log. So each
 * change is tried again until the list is as wanted.
 *
 * @param host the host that the task is for
 */
record MembershipChange(HostAccess host, MemberAccessByHost connections) {
    private static final Duration REMOVAL = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The errors that go away by themselves. */
    private static final Set<Failure.Reason> TRANSIENT =
            Set.of(
                    EtcdError.UNHEALTHY_CLUSTER,
                    EtcdError.NOT_ENOUGH_STARTED_MEMBERS,
                    EtcdError.LEARNER_NOT_READY,
                    EtcdError.NO_LEADER,
                    EtcdError.LEADER_CHANGED,
                    EtcdError.REQUEST_TIMED_OUT,
                    RpcReason.TIMEOUT);

    /** One try. */
    interface Call {
        void to(EtcdClient member) throws Failure, InterruptedException;
    }

    /**
     * Makes a change.
     *
     * @param done whether a list is as wanted; asked before each try, for one that got no answer
     *     may have been heard all the same
     */
    void until(Predicate<List<ListedMember>> done, Duration patience, Call call)
            throws Failure, InterruptedException {
        Countdown countdown = new Countdown(patience);
        while (true) {
            ClusterState cluster = ClusterQuery.at(host, connections);
            if (!cluster.listed().isEmpty() && done.test(cluster.listed())) {
                return;
            }
            try (EtcdClient member =
                    MemberConnector.open(speaker(cluster, host.partitionHosts()), connections)) {
                call.to(member);
            } catch (Failure refused) {

                if (refused.kind() == Failure.Kind.UNREACHABLE
                        || !TRANSIENT.contains(refused.reason())
                        || countdown.isOver()) {
                    throw refused;
                }
                host.reportProgress("waiting " + countdown + ": " + refused.why());
                host.pause(PAUSE);
            }
        }
    }

    /**
     * Removes a member for good, and waits until one that stays knows: before, it may still need
     * the vote of the one that leaves.
     */
    void remove(long id) throws Failure, InterruptedException {
        until(
                list -> list.stream().noneMatch(m -> m.id() == id),
                REMOVAL,
                member -> member.remove(id));
        Countdown countdown = new Countdown(REMOVAL);
        while (!isKnown(ClusterQuery.at(host, connections), id)) {
            if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, "the cluster's members were not changed")
                        .why("no other member knows yet that " + MemberStatus.hex(id) + " has left")
                        .help("look at the cluster: etcdctl member list");
            }
            host.pause(PAUSE);
        }
    }

    /** Whether a member that stays does not list one any more; pure. */
    static boolean isKnown(ClusterState cluster, long removed) {
        return cluster.answered().stream()
                .filter(a -> a.status().id() != removed && !a.status().learner())
                .map(MemberReport.Answered::members)
                .anyMatch(
                        list -> !list.isEmpty() && list.stream().noneMatch(m -> m.id() == removed));
    }

    /**
     * The host of the leader, or the first one whose member has a vote and serves. A member that is
     * removed ends as soon as the leader does not know it any more, and may not have answered then.
     */
    static HostAccess speaker(ClusterState cluster, List<HostAccess> hosts) throws Failure {
        List<HostAccess> voters = cluster.voters(hosts);
        Optional<String> leader = cluster.leader().map(MemberReport::host);
        return voters.stream()
                .filter(v -> leader.equals(Optional.of(v.name())))
                .findFirst()
                .or(() -> voters.stream().findFirst())
                .orElseThrow(() ->
                        Failure.of(Failure.Kind.REFUSED, "the cluster's members cannot be changed")
                                .reason(EtcdError.NO_LEADER)
                                .why("no member with a vote serves"));
    }
}
