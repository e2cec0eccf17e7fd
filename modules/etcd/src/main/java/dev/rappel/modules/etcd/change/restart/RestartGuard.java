package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.cluster.quorum.PeerRecovery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a member may be restarted now. If an unhealthy peer is the only obstacle, waits
 * for it to recover.
 *
 * @param quorumTimeout how long to wait for an unhealthy peer
 * @param next the version that the member will start with; empty if unknown
 * @param toleratedAlarms matches the tolerated alarms
 */
public record RestartGuard(
        Duration quorumTimeout, Optional<VersionNumber> next, Predicate<MemberAlarm> toleratedAlarms) {
    /** Long enough that a brief disk stall on a peer does not abort a rolling restart. */
    static final Duration DEFAULT_QUORUM_TIMEOUT = Duration.ofSeconds(20);

    static RestartGuard of(MemberRestartArguments args, Optional<VersionNumber> next) {
        return new RestartGuard(
                args.quorumTimeout().orElse(DEFAULT_QUORUM_TIMEOUT),
                next,
                args.known().orElse(_ -> true));
    }

    /**
     * Returns a guard for an operation that makes a member unresponsive without changing its
     * version.
     */
    public static RestartGuard forInterruption() {
        return new RestartGuard(DEFAULT_QUORUM_TIMEOUT, Optional.empty(), _ -> true);
    }

    public GuardVerdict evaluate(HostAccess host, ClusterQuery.StateQuery probe) throws Failure, InterruptedException {
        return PeerRecovery.await(host, quorumTimeout, () -> evaluate(probe.query(), host.name()));
    }

    private GuardVerdict evaluate(ClusterState state, String host) {
        GuardVerdict verdict = RestartPreconditions.evaluate(state, host);
        if (!(verdict instanceof GuardVerdict.Denied denied)) {
            return newAlarm(state, host).orElse(verdict);
        }
        // No earlier task has transferred leadership, or the member has become the leader again.
        return denied.reason() == GuardVerdict.Reason.LEADER
                ? newAlarm(state, host).orElseGet(() -> LeadershipTransfer.asRemedy(denied, next))
                : verdict;
    }

    /**
     * Denies the restart if an alarm was raised since the run began, because the restart would not clear the alarm
     * and would appear to have caused it. A member that is down may still be started.
     */
    private Optional<GuardVerdict> newAlarm(ClusterState state, String host) {
        List<ClusterProblem> found = ClusterHealthCheck.alarms(state, toleratedAlarms.negate());
        return found.isEmpty() || state.on(host).isEmpty()
                ? Optional.empty()
                : Optional.of(new GuardVerdict.Denied(
                        ClusterProblem.seen(found), ClusterProblem.help(found), ModuleCall.nothing()));
    }
}
