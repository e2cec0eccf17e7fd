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
 * Says whether a cluster can spare a member right now: with it gone the others must be a quorum,
 * all of them must be well, none of them must be waiting for this one to lead it, and nobody's data
 * must be damaged.
 */
public final class QuorumGuard {
    private QuorumGuard() {}

    /** Looks at the live cluster, then judges. */
    public static GuardVerdict verdict(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return judge(ClusterQuery.at(host, connections), host.name());
    }

    /**
     * The same to take a change back: one that leads or has unwell ones beside it still goes, as
     * long as the rest are a quorum, and so does any where nobody is served anyway. A member that
     * serves no client may still have the vote by which another one does.
     */
    public static GuardVerdict back(HostAccess host, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return judgeBack(ClusterSurvey.beyondPlay(host, connections), host.name());
    }

    /** The same for a known state; pure. */
    static GuardVerdict judgeBack(ClusterState state, String host) {
        GuardVerdict verdict = judge(state, host);
        boolean served = state.answered().stream().anyMatch(MemberReport.Answered::well);
        return served && !state.hasQuorumWithout(host)
                ? verdict
                : new GuardVerdict.Allowed(verdict.seen());
    }

    /** Whether the member of this host may be stopped; pure. */
    public static GuardVerdict judge(ClusterState state, String host) {
        GuardVerdict verdict = spared(state, host);
        return isToHandOver(state, host)
                ? new GuardVerdict.Denied(
                        GuardVerdict.Reason.LEADER,
                        host + " leads the cluster",
                        "leadership keeps returning to it; wait until elections stop, then run"
                                + " again",
                        verdict.seen())
                : verdict;
    }

    /** Whether nothing but that it leads keeps the member of this host from being stopped; pure. */
    public static boolean isToHandOver(ClusterState state, String host) {
        return spared(state, host) instanceof GuardVerdict.Allowed
                && state.voters().size() > 1
                && state.on(host).filter(s -> s.status().leads()).isPresent();
    }

    /** The same for one that does not lead. */
    private static GuardVerdict spared(ClusterState state, String host) {
        List<ListedMember> voters = state.voters();
        Optional<MemberReport.Answered> self = state.on(host);
        int needed = voters.size() / 2 + 1;
        List<String> well = new ArrayList<>();
        List<String> unwell = new ArrayList<>();
        for (ListedMember voter : voters) {
            Optional<MemberReport.Answered> seen = state.byId(voter.id());
            if (seen.filter(MemberReport.Answered::well).isPresent()) {
                well.add(seen.get().host());
            } else if (seen.isEmpty() || !seen.get().host().equals(host)) {
                unwell.add(seen.map(MemberReport::host).orElseGet(() -> voterName(state, voter)));
            }
        }
        Value.Fields values = values(state, voters.size(), needed, well, unwell);
        if (!state.isOneCluster()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "the hosts of this play belong to several clusters, and which of them needs "
                            + host
                            + " cannot be told",
                    ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    values);
        }
        if (voters.isEmpty()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "no member of the cluster can tell who its members are",
                    state.silent().isEmpty()
                            ? "check whether the cluster has a leader"
                            : ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    values);
        }
        List<ClusterProblem> damage = ClusterHealthCheck.alarms(state, MemberAlarm::isCorrupt);
        if (!damage.isEmpty()) {
            return new GuardVerdict.Denied(
                    ClusterProblem.seen(damage), ClusterProblem.help(damage), values);
        }
        if (self.filter(s -> s.status().learner()).isPresent()
                && voters.stream().noneMatch(v -> v.id() == self.get().status().id())) {
            return new GuardVerdict.Allowed(values); // a learner: the quorum does not need it
        }
        if (self.isEmpty()) {
            unwell.remove(host); // it does not answer already: nothing is lost with it
        }
        int left = (int) well.stream().filter(w -> !w.equals(host)).count();
        if (voters.size() == 1 && self.isPresent()) {
            return new GuardVerdict.Allowed(values); // its cluster is away for as long as it is
        }
        if (left < needed || !unwell.isEmpty()) {
            return new GuardVerdict.Denied(
                    unwell.isEmpty()
                            ? GuardVerdict.Reason.TOO_FEW_MEMBERS
                            : GuardVerdict.Reason.PEERS_UNHEALTHY,
                    "without "
                            + host
                            + " "
                            + left
                            + " of "
                            + voters.size()
                            + " voters are left and "
                            + needed
                            + " are needed"
                            + (unwell.isEmpty() ? "" : "; unhealthy: " + String.join(", ", unwell)),
                    unwell.isEmpty()
                            ? "a cluster of two cannot spare a member: add a third"
                            : "bring "
                                    + String.join(", ", unwell)
                                    + " back first; a member that is lost for good counts until"
                                    + " it is removed: etcd-replace-member.yml -e etcd_remove=NAME",
                    values);
        }
        return new GuardVerdict.Allowed(values);
    }

    /** The host that does not answer where only one can be meant, else the member. */
    private static String voterName(ClusterState state, ListedMember voter) {
        return state.silent().stream()
                .map(MemberReport.Silent::host)
                .filter(h -> h.equals(voter.name()) || state.silent().size() == 1)
                .findFirst()
                .orElseGet(() -> voter.name() + " (" + MemberStatus.hex(voter.id()) + ")");
    }

    private static Value.Fields values(
            ClusterState state, int voters, int needed, List<String> well, List<String> unwell) {
        return new ResultBuilder()
                .put("voters", voters)
                .put("needed", needed)
                .put("well", well)
                .put("not_well", unwell)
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
