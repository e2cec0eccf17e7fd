package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a member can be stopped now. The remaining voters must form a quorum and all be
 * healthy, the member must not be the leader, and no member may have corrupt data.
 */
public final class QuorumGuard {
    private QuorumGuard() {}

    /** Queries the cluster and applies {@link #evaluate}. */
    public static GuardVerdict verdict(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return evaluate(ClusterQuery.at(host, connections), host.name());
    }

    /**
     * Decides whether a member can be stopped during a rollback, using relaxed rules. The member may be stopped even
     * if it is the leader or has unhealthy peers, provided that the other members form a quorum or the cluster is
     * already unavailable. Note that a member that serves no clients may still cast a vote that the quorum needs.
     */
    public static GuardVerdict rollbackVerdict(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return judgeRollback(ClusterSurvey.beyondPlay(host, connections), host.name());
    }

    /** Applies the rollback check to a given state. */
    static GuardVerdict judgeRollback(ClusterState state, String host) {
        GuardVerdict verdict = evaluate(state, host);
        boolean served = state.answered().stream().anyMatch(MemberReport.Answered::isHealthy);
        return served && !state.hasQuorumWithout(host) ? verdict : new GuardVerdict.Allowed(verdict.seen());
    }

    /** Decides from a given state whether this host's member may be stopped. */
    public static GuardVerdict evaluate(ClusterState state, String host) {
        GuardVerdict verdict = judgeQuorum(state, host);
        return needsLeadershipTransfer(state, host)
                ? new GuardVerdict.Denied(
                        GuardVerdict.Reason.LEADER,
                        host + " is the leader",
                        "the member is repeatedly re-elected leader; wait until elections stop, then run" + " again",
                        verdict.seen())
                : verdict;
    }

    /** Whether leadership is the only reason that this host's member cannot be stopped. */
    public static boolean needsLeadershipTransfer(ClusterState state, String host) {
        return judgeQuorum(state, host) instanceof GuardVerdict.Allowed
                && state.voters().size() > 1
                && state.on(host).filter(s -> s.status().isLeader()).isPresent();
    }

    /** Like {@link #evaluate}, but ignores leadership. */
    private static GuardVerdict judgeQuorum(ClusterState state, String host) {
        List<ListedMember> voters = state.voters();
        Optional<MemberReport.Answered> self = state.on(host);
        int needed = voters.size() / 2 + 1;
        List<String> healthy = new ArrayList<>();
        List<String> unhealthy = new ArrayList<>();
        for (ListedMember voter : voters) {
            Optional<MemberReport.Answered> seen = state.byId(voter.id());
            if (seen.filter(MemberReport.Answered::isHealthy).isPresent()) {
                healthy.add(seen.get().host());
            } else if (seen.isEmpty() || !seen.get().host().equals(host)) {
                unhealthy.add(seen.map(MemberReport::host).orElseGet(() -> voterName(state, voter)));
            }
        }
        Value.MapValue values = values(state, voters.size(), needed, healthy, unhealthy);
        if (!state.isOneCluster()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "the hosts of this play belong to several clusters, and the cluster of " + host + " is unknown",
                    ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    values);
        }
        if (voters.isEmpty()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "no member returned the member list",
                    state.unresponsive().isEmpty()
                            ? "check whether the cluster has a leader"
                            : ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    values);
        }
        List<ClusterProblem> corruption = ClusterHealthCheck.alarms(state, MemberAlarm::isCorrupt);
        if (!corruption.isEmpty()) {
            return new GuardVerdict.Denied(ClusterProblem.seen(corruption), ClusterProblem.help(corruption), values);
        }
        if (self.filter(s -> s.status().learner()).isPresent()
                && voters.stream().noneMatch(v -> v.id() == self.get().status().id())) {
            return new GuardVerdict.Allowed(values); // a learner: the quorum does not need it
        }
        if (self.isEmpty()) {
            unhealthy.remove(host); // already down, so stopping it costs nothing
        }
        int remaining = (int) healthy.stream().filter(w -> !w.equals(host)).count();
        if (voters.size() == 1 && self.isPresent()) {
            return new GuardVerdict.Allowed(values); // a single-member cluster cannot avoid downtime
        }
        if (remaining < needed || !unhealthy.isEmpty()) {
            return new GuardVerdict.Denied(
                    unhealthy.isEmpty() ? GuardVerdict.Reason.TOO_FEW_MEMBERS : GuardVerdict.Reason.PEERS_UNHEALTHY,
                    "without "
                            + host
                            + " "
                            + remaining
                            + " of "
                            + voters.size()
                            + " voters are left and "
                            + needed
                            + " are needed"
                            + (unhealthy.isEmpty() ? "" : "; unhealthy: " + String.join(", ", unhealthy)),
                    unhealthy.isEmpty()
                            ? "a two-member cluster tolerates no failure: add a third member"
                            : "bring "
                                    + String.join(", ", unhealthy)
                                    + " back first; a permanently lost member counts towards the quorum until it is removed:"
                                    + " etcd-replace-member.yml -e etcd_remove=NAME",
                    values);
        }
        return new GuardVerdict.Allowed(values);
    }

    /**
     * Names an unresponsive voter by its host if that is unambiguous, otherwise by member name and
     * ID.
     */
    private static String voterName(ClusterState state, ListedMember voter) {
        return state.unresponsive().stream()
                .map(MemberReport.Unresponsive::host)
                .filter(h -> h.equals(voter.name()) || state.unresponsive().size() == 1)
                .findFirst()
                .orElseGet(() -> voter.name() + " (" + MemberStatus.hex(voter.id()) + ")");
    }

    private static Value.MapValue values(
            ClusterState state, int voters, int needed, List<String> healthy, List<String> unhealthy) {
        return new ResultBuilder()
                .put("voters", voters)
                .put("needed", needed)
                .put("well", healthy)
                .put("not_well", unhealthy)
                .put("leader", state.leader().map(MemberReport::host).orElse("not known"))
                .put(
                        "term",
                        state.answered().stream()
                                .mapToLong(a -> a.status().raftTerm())
                                .max()
                                .orElse(0))
                .fields();
    }
}
