package dev.rappel.modules.etcd.cluster.quorum;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The quorum policy for every interruption of a member: a quorum of healthy voters must remain, and the leader
 * transfers leadership first. A member with a CORRUPT alarm is not healthy. Performs no I/O.
 */
public final class QuorumRules {
    public static final NoteKind ONLY_VOTER = new NoteKind("etcd-only-voter");

    private QuorumRules() {}

    /**
     * Decides whether the cluster can spare the member on a host. The member list must be known.
     *
     * @param self the member's ID; empty if it is unknown, in which case the member counts as a voter
     * @param stopped the members that will be down when this member is stopped
     * @param started the number of members that are down now but will have been started before this member is stopped
     */
    public static GuardVerdict evaluate(
            ClusterState state, String host, Optional<Long> self, Set<Long> stopped, int started) {
        List<ListedMember> voters = state.voters();
        Peers peers = Peers.of(state, host, self, stopped);
        int needed = state.quorum();
        Value.MapValue seen = new ResultBuilder()
                .put("voters", voters.size())
                .put("needed", needed)
                .put("healthy_peers", peers.healthy())
                .put("unhealthy_peers", peers.unhealthy())
                .put("corrupt_peers", peers.corrupt())
                .fields();
        boolean votes = self.isEmpty() || voters.stream().anyMatch(voter -> voter.id() == self.get());
        if (!votes) {
            return new GuardVerdict.Allowed(seen);
        }
        if (voters.size() == 1) {
            return new GuardVerdict.Allowed(
                    seen,
                    true,
                    Notices.of(
                            ONLY_VOTER.of(host + " is the only voter: the cluster is unavailable while it is down")));
        }
        int left = peers.healthy().size() + Math.min(started, peers.unhealthy().size());
        if (left < needed) {
            boolean mayRecover = peers.healthy().size() + peers.unhealthy().size() >= needed;
            boolean oneMachine = state.on(host)
                    .filter(own -> voters.stream()
                            .filter(voter -> stopped.contains(voter.id()))
                            .allMatch(voter -> state.isBeside(voter, own)))
                    .isPresent();
            return new GuardVerdict.Denied(
                    mayRecover ? GuardVerdict.Reason.PEERS_UNHEALTHY : GuardVerdict.Reason.TOO_FEW_MEMBERS,
                    "etcd would lose its quorum: without %s, %d of %d voters are left and %d are needed"
                                    .formatted(host, left, voters.size(), needed)
                            + list("; unhealthy: ", peers.unhealthy())
                            + list("; alarm CORRUPT: ", peers.corrupt())
                            + list(
                                    oneMachine
                                            ? "; on the same machine, and down at the same time: "
                                            : "; left stopped by this playbook: ",
                                    peers.leftDown()),
                    mayRecover ? recoveryHelp(peers.unhealthy()) : shortageHelp(state, peers, oneMachine),
                    seen);
        }
        if (state.on(host).filter(answered -> answered.status().isLeader()).isPresent()) {
            return new GuardVerdict.Denied(
                    GuardVerdict.Reason.LEADER,
                    host + " is the leader",
                    "this member is repeatedly re-elected leader; wait until elections stop, then run again",
                    seen);
        }
        return new GuardVerdict.Allowed(seen);
    }

    /** Returns the help for a denial that lasts until these members have recovered. */
    public static String recoveryHelp(List<String> unhealthy) {
        return "bring " + String.join(", ", unhealthy) + " back first; " + ClusterProblem.SEE_DIAGNOSIS;
    }

    private static String shortageHelp(ClusterState state, Peers peers, boolean oneMachine) {
        if (!peers.corrupt().isEmpty()) {
            return ClusterProblem.help(ClusterHealthCheck.alarms(state, MemberAlarm::isCorrupt));
        }
        if (peers.leftDown().isEmpty()) {
            return "add a third member first";
        }
        return oneMachine
                ? "interrupt one member at a time, as etcd-rolling-restart.yml does; their machine cannot go down without an outage"
                : "start each member again in the play that stops it";
    }

    private static String list(String label, List<String> names) {
        return names.isEmpty() ? "" : label + String.join(", ", names);
    }

    /**
     * The names of the other voters, by their state.
     *
     * @param unhealthy those that do not serve now, but may recover
     * @param leftDown those that the playbook has stopped
     */
    public record Peers(List<String> healthy, List<String> unhealthy, List<String> corrupt, List<String> leftDown) {
        /** Classifies the voters; the parameters are those of {@link QuorumRules#evaluate}. */
        public static Peers of(ClusterState state, String host, Optional<Long> self, Set<Long> stopped) {
            Peers peers = new Peers(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            for (ListedMember voter : state.voters()) {
                String name = state.voterName(voter);
                if (self.map(id -> id == voter.id()).orElse(name.equals(host))) {
                    continue;
                }
                if (stopped.contains(voter.id())) {
                    peers.leftDown.add(name);
                } else if (state.mayBeCorrupt(voter.id())) {
                    peers.corrupt.add(name);
                } else if (state.byId(voter.id())
                        .filter(MemberReport.Answered::isHealthy)
                        .isPresent()) {
                    peers.healthy.add(name);
                } else {
                    peers.unhealthy.add(name);
                }
            }
            return peers;
        }
    }
}
