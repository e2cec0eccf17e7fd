package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReason;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.rpc.ListedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a cluster keeps its quorum without a member. Performs no I/O. */
final class QuorumRules {
    private static final String OVERRIDE = "to accept an outage, set `allow_outage: true` on the play";

    private QuorumRules() {}

    /**
     * Decides whether a quorum of healthy voters remains without the member, for a cluster whose member list is
     * known.
     *
     * @param self the member's ID; empty if the member does not respond, in which case it counts as a voter
     * @param stopped the members that will be down when this member is stopped
     * @param started the number of members that are down now but will have been started before this member is stopped
     */
    static GuardVerdict evaluate(ClusterState state, String host, Optional<Long> self, Set<Long> stopped, int started) {
        List<ListedMember> voters = state.voters();
        int needed = voters.size() / 2 + 1;
        List<String> healthy = new ArrayList<>();
        List<String> unhealthy = new ArrayList<>();
        List<String> leftDown = new ArrayList<>();
        for (ListedMember voter : voters) {
            if (!self.equals(Optional.of(voter.id()))) {
                boolean isHealthy = state.byId(voter.id())
                        .filter(MemberReport.Answered::isHealthy)
                        .isPresent();
                (stopped.contains(voter.id()) ? leftDown : isHealthy ? healthy : unhealthy).add(state.name(voter.id()));
            }
        }
        Value.MapValue seen = new ResultBuilder()
                .put("voters", voters.size())
                .put("needed", needed)
                .put("healthy_peers", healthy)
                .put("unhealthy_peers", unhealthy)
                .fields();
        boolean votes = self.isEmpty() || voters.stream().anyMatch(voter -> voter.id() == self.get());
        if (!votes) {
            return new GuardVerdict.Allowed(seen);
        }
        if (voters.size() == 1) {
            return new GuardVerdict.Allowed(
                    seen, true, List.of(host + " is the only voter: the cluster is unavailable while it is down"));
        }
        int left = healthy.size() + Math.min(started, unhealthy.size());
        if (left < needed) {
            boolean mayRecover = left + unhealthy.size() >= needed;
            return new GuardVerdict.Denied(
                    mayRecover ? GuardVerdict.Reason.PEERS_UNHEALTHY : GuardVerdict.Reason.TOO_FEW_MEMBERS,
                    "etcd would lose its quorum: without %s, %d of %d voters are left and %d are needed"
                                    .formatted(host, left, voters.size(), needed)
                            + list("; unhealthy: ", unhealthy)
                            + list("; left stopped by this playbook: ", leftDown),
                    (mayRecover
                                    ? "bring " + String.join(", ", unhealthy) + " back first"
                                    : leftDown.isEmpty()
                                            ? "add a third member first"
                                            : "start each member again in the play that stops it")
                            + "; "
                            + OVERRIDE,
                    seen);
        }
        if (state.on(host).filter(answered -> answered.status().isLeader()).isPresent()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.LEADER,
                    host + " is the leader",
                    "this member is repeatedly re-elected leader; wait until elections stop, then run again",
                    seen,
                    Optional.of(LeadershipTransfer.act(Optional.empty())));
        }
        return new GuardVerdict.Allowed(seen);
    }

    /**
     * Returns the verdict for a cluster that cannot be queried. Allows one host at a time, and only while all peers
     * are running.
     *
     * @param cause why the query failed
     * @param remedy how to let the guard query the cluster
     */
    static GuardVerdict judgeBlind(PeerCensus peers, ServiceMember.Situation situation, String cause, String remedy) {
        Value.MapValue seen = new ResultBuilder()
                .put("queried", false)
                .put("active_peers", peers.active())
                .fields();
        String cannotQuery = "the guard cannot query etcd (" + cause + ")";
        List<String> missing = Stream.concat(peers.stopped().stream(), peers.unknown().stream())
                .toList();
        String help = remedy + "; " + OVERRIDE;
        if (!peers.identified()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    cannotQuery + ", and cannot identify the other members",
                    remedy + ", or include the hosts of all members in the play; " + OVERRIDE,
                    seen);
        }
        if (peers.size() == 1) {
            return new GuardVerdict.Allowed(
                    seen,
                    true,
                    List.of(cannotQuery + ": the member has no peers, so the cluster is unavailable while it is down; "
                            + remedy));
        }
        if (missing.size() > situation.started().size()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.PEERS_UNHEALTHY,
                    cannotQuery + ", and the quorum may depend on this member" + list("; not running: ", missing),
                    help,
                    seen);
        }
        if (!situation.stopped().isEmpty() || peers.size() == 2) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.TOO_FEW_MEMBERS,
                    cannotQuery
                            + ", and the quorum may depend on this member: "
                            + (peers.size() == 2
                                    ? "the cluster has two members"
                                    : "this playbook leaves another member stopped"),
                    help,
                    seen);
        }
        if (!situation.serial() && situation.purpose() != ServiceMember.Purpose.ROLLBACK) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    cannotQuery + ", so it cannot protect the quorum",
                    remedy + ", or set `serial: 1` on the play; " + OVERRIDE,
                    seen);
        }
        return new GuardVerdict.Allowed(
                seen,
                true,
                List.of(cannotQuery
                        + ": it only checks that the other members are running, and does not transfer leadership; "
                        + remedy));
    }

    /** Returns a help line that names the missing variable or keyword. */
    static String remedy(MemberReason reason) {
        return switch (reason) {
            case LOGIN_NEEDED -> "set etcd_auth_user and etcd_auth_password";
            case TLS, CONNECTION_CLOSED -> "set etcd_client_cacert, etcd_client_cert and etcd_client_key";
            case NO_PERMISSION -> "set `become: true`, or etcd_endpoint";
            case UNIT_NOT_FOUND, PROCESS_NOT_FOUND -> "set etcd_unit or etcd_endpoint";
            case TIMEOUT, NO_LEADER, NOT_RUNNING, HOST_UNREACHABLE, LEARNER ->
                "check the cluster with the etcd-health playbook";
            case CONNECTION_REFUSED, UNKNOWN ->
                "set etcd_endpoint; with TLS, also set etcd_client_cacert, etcd_client_cert and etcd_client_key";
        };
    }

    private static String list(String label, List<String> names) {
        return names.isEmpty() ? "" : label + String.join(", ", names);
    }
}
