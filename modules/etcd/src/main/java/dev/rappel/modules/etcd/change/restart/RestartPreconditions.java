package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.quorum.QuorumRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the etcd modules require on top of {@link QuorumRules} before they interrupt a member: the play's hosts form
 * one cluster, no member has corrupt data, and all other voters are healthy. Performs no I/O.
 */
final class RestartPreconditions {
    private RestartPreconditions() {}

    /** Decides whether this host's member may be stopped. */
    static GuardVerdict evaluate(ClusterState state, String host) {
        Value.MapValue seen = seen(state, host);
        Optional<GuardVerdict> unmet = unknownCluster(state, host, seen).or(() -> corruption(state, seen));
        if (unmet.isPresent()) {
            return unmet.get();
        }
        GuardVerdict quorum = quorum(state, host, seen);
        List<String> unhealthy = unhealthyPeers(state, host);
        boolean learner = state.on(host).filter(self -> self.status().learner()).isPresent();
        if (losesQuorum(quorum) || learner || unhealthy.isEmpty()) {
            return quorum;
        }
        return new GuardVerdict.Denied(
                GuardVerdict.Reason.PEERS_UNHEALTHY,
                "all other voters must be healthy before " + host + " is interrupted; unhealthy: "
                        + String.join(", ", unhealthy),
                QuorumRules.recoveryHelp(unhealthy),
                seen);
    }

    /**
     * Decides whether a rollback may stop this host's member. Only the quorum counts, and only while the cluster is
     * available. Note that a member that serves no clients may still cast a vote that the quorum needs.
     */
    static GuardVerdict evaluateRollback(ClusterState state, String host) {
        Value.MapValue seen = seen(state, host);
        GuardVerdict quorum = quorum(state, host, seen);
        boolean serving = state.answered().stream().anyMatch(MemberReport.Answered::isHealthy);
        return serving && losesQuorum(quorum)
                ? unknownCluster(state, host, seen).orElse(quorum)
                : new GuardVerdict.Allowed(seen);
    }

    private static GuardVerdict quorum(ClusterState state, String host, Value.MapValue seen) {
        // A member list that is missing, or may be another cluster's, does not prove that the member has no vote.
        Optional<Long> self = state.on(host)
                .filter(_ -> state.isOneCluster() && !state.voters().isEmpty())
                .map(answered -> answered.status().id());
        return QuorumRules.evaluate(state, host, self, Set.of(), 0) instanceof GuardVerdict.Denied denied
                ? new GuardVerdict.Denied(denied.reason(), denied.why(), denied.help(), seen)
                : new GuardVerdict.Allowed(seen);
    }

    private static boolean losesQuorum(GuardVerdict verdict) {
        return verdict instanceof GuardVerdict.Denied denied && denied.reason() != GuardVerdict.Reason.LEADER;
    }

    private static List<String> unhealthyPeers(ClusterState state, String host) {
        return QuorumRules.Peers.of(state, host, Optional.empty(), Set.of()).unhealthy();
    }

    private static Optional<GuardVerdict> unknownCluster(ClusterState state, String host, Value.MapValue seen) {
        if (!state.isOneCluster()) {
            return Optional.of(new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "the hosts of this play belong to several clusters, and the cluster of " + host + " is unknown",
                    ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    seen));
        }
        if (state.voters().isEmpty()) {
            return Optional.of(new GuardVerdict.Denied(
                    GuardVerdict.Reason.UNKNOWN_STATE,
                    "no member returned the member list",
                    state.unresponsive().isEmpty()
                            ? "check whether the cluster has a leader"
                            : ClusterProblem.help(ClusterHealthCheck.findings(state)),
                    seen));
        }
        return Optional.empty();
    }

    private static Optional<GuardVerdict> corruption(ClusterState state, Value.MapValue seen) {
        List<ClusterProblem> alarms = ClusterHealthCheck.alarms(state, MemberAlarm::isCorrupt);
        return alarms.isEmpty()
                ? Optional.empty()
                : Optional.of(new GuardVerdict.Denied(ClusterProblem.seen(alarms), ClusterProblem.help(alarms), seen));
    }

    private static Value.MapValue seen(ClusterState state, String host) {
        return new ResultBuilder()
                .put("voters", state.voters().size())
                .put("needed", state.quorum())
                .put(
                        "well",
                        state.healthyVoters().stream().map(MemberReport::host).toList())
                .put("not_well", unhealthyPeers(state, host))
                .put("leader", state.leader().map(MemberReport::host).orElse("not known"))
                .put(
                        "term",
                        state.answered().stream()
                                .mapToLong(answered -> answered.status().raftTerm())
                                .max()
                                .orElse(0))
                .fields();
    }
}
