package dev.rappel.modules.patroni;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.LimitChange;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniProcess;
import dev.rappel.modules.patroni.host.Postmaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A member on a task's host, and its reasons for a restart.
 *
 * @param cluster the scope, followed by the Citus group if there is one
 * @param unit Patroni's systemd unit; empty if it runs outside one
 * @param oldBinary whether PostgreSQL's binary has been replaced since it started
 * @param limits the changed limits that Patroni has noticed
 */
public record LocalMember(
        String cluster, Optional<String> unit, ClusterView view, boolean oldBinary, List<LimitChange> limits) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /**
     * Queries the members on a host.
     *
     * @param scope selects one cluster; empty for all
     * @throws Failure if there is none
     */
    static List<LocalMember> on(HostAccess host, Optional<String> scope, PatroniSettings settings)
            throws Failure, InterruptedException {
        List<LocalMember> members = new ArrayList<>();
        for (PatroniProcess process : HostInstances.query(host).requireReadable(host.name())) {
            if (scope.isEmpty() || scope.equals(process.config().get("scope"))) {
                members.add(of(new PatroniQuery(host, process, settings)));
            }
        }
        if (members.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.FAILED,
                            "Patroni is not running on " + host.name()
                                    + scope.map(" with the scope "::concat).orElse(""))
                    .help("start it, or exclude the host with -l");
        }
        members.sort(Comparator.comparing(LocalMember::cluster));
        return members;
    }

    private static LocalMember of(PatroniQuery query) throws Failure, InterruptedException {
        Countdown time = new Countdown(query.host(), query.settings().settleTimeout());
        while (true) {
            ClusterView view = query.settled();
            Optional<Postmaster> postmaster = Postmaster.of(query.host(), query.process());
            List<LimitChange> limits = postmaster
                    .map(server -> LimitChange.of(server, view.config()))
                    .orElse(List.of());
            // Patroni notices a new configuration in its next loop; a restart before that would not apply it.
            boolean noticed = view.own().isRestartPending();
            if (limits.isEmpty() || noticed || time.isOver()) {
                return new LocalMember(
                        query.process().config().cluster(),
                        query.process().unit(),
                        view,
                        postmaster.filter(Postmaster::oldBinary).isPresent(),
                        noticed ? limits : List.of());
            }
            query.host().pause(POLL_INTERVAL);
        }
    }

    boolean hasLoweredLimit() {
        return limits.stream().anyMatch(LimitChange::isLowered);
    }

    /** Whether the member is a primary that must restart in place, because no other server can lower a limit first. */
    boolean restartsInPlace() {
        return view.leads() && hasLoweredLimit() && !view.isStandbyCluster();
    }

    /**
     * Returns the reasons for a restart.
     *
     * @param lowered whether to include lowered limits
     */
    List<String> restartReasons(boolean lowered) {
        List<String> reasons = new ArrayList<>();
        limits.stream().filter(limit -> lowered || limit.isRaised()).forEach(limit -> reasons.add(limit.toString()));
        if (limits.isEmpty() && view.own().isRestartPending()) {
            reasons.add("changed parameters");
        }
        if (oldBinary) {
            reasons.add("new binary");
        }
        return reasons;
    }
}
