package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.ClusterHealthCheck;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.QuorumGuard;
import dev.rappel.modules.etcd.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Says whether a member may be restarted now. Where only another one that is not well forbids it,
 * that one is given time.
 *
 * @param patience how long another member may stay unwell
 * @param next the version that the member will start as; empty where it is not known
 * @param known the alarms that there may be
 */
public record RestartGuard(
        Duration patience, Optional<VersionNumber> next, Predicate<MemberAlarm> known) {
    /** A member whose disk stalls for a moment is no reason to end a roll. */
    private static final Duration USUAL = Duration.ofSeconds(20);

    private static final Duration AGAIN = Duration.ofSeconds(1);

    /** Asks all members how they are. */
    @FunctionalInterface
    public interface Look {
        ClusterState now() throws Failure, InterruptedException;
    }

    static RestartGuard of(MemberRestartArguments args, Optional<VersionNumber> next) {
        return new RestartGuard(
                args.quorumTimeout().orElse(USUAL), next, args.known().orElse(_ -> true));
    }

    /** The guard of what keeps a member from answering, and starts no other program. */
    public static RestartGuard forInterruption() {
        return new RestartGuard(USUAL, Optional.empty(), _ -> true);
    }

    public GuardVerdict ask(HostAccess host, Look look) throws Failure, InterruptedException {
        Countdown countdown = new Countdown(patience);
        while (true) {
            ClusterState state = look.now();
            GuardVerdict verdict = QuorumGuard.judge(state, host.name());
            if (!(verdict instanceof GuardVerdict.Denied denied)) {
                return hindrance(state, host.name()).orElse(verdict);
            } else if (QuorumGuard.isToHandOver(state, host.name())) {
                return hindrance(state, host.name()).orElseGet(() -> handingOver(denied));
            } else if (denied.reason() != GuardVerdict.Reason.PEERS_UNHEALTHY
                    || countdown.isOver()) {
                return verdict;
            }
            host.reportProgress("waiting " + countdown + ": " + denied.why());
            host.pause(AGAIN);
        }
    }

    /** Leadership may have come back since a task handed it over, and none may have done that. */
    private GuardVerdict handingOver(GuardVerdict.Denied leads) {
        return new GuardVerdict.Denied(
                leads.reason(),
                leads.why(),
                leads.help(),
                leads.seen(),
                Optional.of(LeadershipTransfer.act(next)));
    }

    /** The reason against the restart although the others can do without the member. */
    private Optional<GuardVerdict> hindrance(ClusterState state, String host) {
        return startable(state, host).or(() -> alarmed(state, host));
    }

    /**
     * The reason why the new program would not start on the member's data: the data is still of the
     * version that runs, because somebody has cancelled the downgrade meanwhile. Before 3.6 members
     * do not tell.
     */
    private Optional<GuardVerdict> startable(ClusterState state, String host) {
        Optional<MinorVersion> minor = next.map(MinorVersion::of);
        return state.on(host)
                .flatMap(self -> self.status().storage())
                .flatMap(MinorVersion::parse)
                .filter(storage -> minor.filter(n -> storage.compareTo(n) > 0).isPresent())
                .map(storage ->
                        new GuardVerdict.Denied(
                                host
                                        + " has data of "
                                        + storage
                                        + ", on which etcd "
                                        + minor.map(MinorVersion::toString).orElse("")
                                        + " does not start: the downgrade is not enabled any more",
                                "to go down, run the playbook again from its beginning; to stay at "
                                        + storage
                                        + ": "
                                        + storage.playbookBack(),
                                ModuleCall.nothing()));
    }

    /**
     * An alarm that came since the run began. Stopping the member would not end it, and afterwards
     * its restart would be blamed for it. One that does not serve may start all the same.
     */
    private Optional<GuardVerdict> alarmed(ClusterState state, String host) {
        List<ClusterProblem> found = ClusterHealthCheck.alarms(state, known.negate());
        return found.isEmpty() || state.on(host).isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new GuardVerdict.Denied(
                                ClusterProblem.seen(found),
                                ClusterProblem.help(found),
                                ModuleCall.nothing()));
    }
}
