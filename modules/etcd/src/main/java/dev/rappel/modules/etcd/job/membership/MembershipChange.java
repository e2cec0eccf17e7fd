package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.RpcReason;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Changes a cluster's membership through a serving member.
 *
 * <p>etcd rejects changes until all members have been connected for 5 seconds (server.go, {@code
 * HealthInterval}), for example after a restart, and rejects a promotion until the learner has
 * caught up. Each change is therefore retried until the member list reflects it.
 *
 * @param etcd the member of the host that the task runs on
 */
record MembershipChange(Etcd etcd) {
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Errors that are worth retrying. */
    private static final Set<Failure.Reason> TRANSIENT = Set.of(
            EtcdError.UNHEALTHY_CLUSTER,
            EtcdError.NOT_ENOUGH_STARTED_MEMBERS,
            EtcdError.LEARNER_NOT_READY,
            EtcdError.NO_LEADER,
            EtcdError.LEADER_CHANGED,
            EtcdError.REQUEST_TIMED_OUT,
            RpcReason.TIMEOUT);

    /** One attempt at the change. */
    interface Call {
        void to(EtcdClient member) throws Failure, InterruptedException;
    }

    /**
     * Applies a change, retrying transient errors.
     *
     * @param done whether the member list reflects the change; checked before each attempt, because
     *     an unanswered request may still have been applied
     */
    void until(Predicate<List<ListedMember>> done, Duration timeout, Call call) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(etcd.host(), timeout);
        while (true) {
            ClusterState cluster = etcd.survey();
            if (!cluster.listed().isEmpty() && done.test(cluster.listed())) {
                return;
            }
            try (EtcdClient member =
                    etcd.on(coordinator(cluster, etcd.host().partitionHosts())).client()) {
                call.to(member);
            } catch (Failure refused) {

                if (refused.kind() == Failure.Kind.UNREACHABLE
                        || !TRANSIENT.contains(refused.reason())
                        || countdown.isOver()) {
                    throw refused;
                }
                etcd.host()
                        .reportProgress(
                                "waiting for etcd to accept the membership change " + countdown + ": " + refused.why());
                etcd.host().pause(POLL_INTERVAL);
            }
        }
    }

    /**
     * Removes a member and waits until a remaining member has applied the removal. Until then, the cluster may still
     * need the removed member's vote.
     */
    void remove(long id) throws Failure, InterruptedException {
        until(list -> list.stream().noneMatch(m -> m.id() == id), REMOVAL_TIMEOUT, member -> member.remove(id));
        Countdown countdown = new Countdown(etcd.host(), REMOVAL_TIMEOUT);
        while (!isKnown(etcd.survey(), id)) {
            if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, "the cluster membership was not changed")
                        .why("no other member has applied the removal of " + MemberStatus.hex(id) + " yet")
                        .help("check the cluster: etcdctl member list");
            }
            etcd.host().pause(POLL_INTERVAL);
        }
    }

    /** Whether a remaining voter no longer lists the removed member. Has no side effects. */
    static boolean isKnown(ClusterState cluster, long removed) {
        return cluster.answered().stream()
                .filter(a -> a.status().id() != removed && !a.status().learner())
                .map(MemberReport.Answered::members)
                .anyMatch(list -> !list.isEmpty() && list.stream().noneMatch(m -> m.id() == removed));
    }

    /**
     * Returns the host through which to send the change: the leader's, or else the first serving voter's. The leader
     * is preferred because a removed member exits as soon as the leader drops it, possibly before responding to the
     * request.
     */
    static HostAccess coordinator(ClusterState cluster, List<HostAccess> hosts) throws Failure {
        List<HostAccess> voters = cluster.voters(hosts);
        Optional<String> leader = cluster.leader().map(MemberReport::host);
        return voters.stream()
                .filter(v -> leader.equals(Optional.of(v.name())))
                .findFirst()
                .or(() -> voters.stream().findFirst())
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "cannot change the cluster membership")
                        .reason(EtcdError.NO_LEADER)
                        .why("no voting member is serving"));
    }
}
