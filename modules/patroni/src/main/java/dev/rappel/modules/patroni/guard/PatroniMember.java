package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.Failures;
import dev.rappel.modules.patroni.cluster.ClusterMember;
import dev.rappel.modules.patroni.cluster.ClusterView;
import dev.rappel.modules.patroni.cluster.LimitChange;
import dev.rappel.modules.patroni.cluster.PatroniQuery;
import dev.rappel.modules.patroni.cluster.PatroniSettings;
import dev.rappel.modules.patroni.cluster.PatroniStatus;
import dev.rappel.modules.patroni.host.HostInstances;
import dev.rappel.modules.patroni.host.PatroniProcess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Patroni member that is about to be interrupted.
 *
 * @param before the cluster when the member was found
 * @param restartsInPlace whether the task is one that {@link RestartsInPlace}
 */
record PatroniMember(
        PatroniProcess process,
        PatroniSettings settings,
        PatroniGuardSettings guardSettings,
        ClusterView before,
        boolean restartsInPlace)
        implements ServiceMember {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Override
    public Optional<String> clusterId() {
        return before.members().stream()
                .flatMap(member -> member.status().stream())
                .map(PatroniStatus::systemId)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .map(id -> new ClusterIdentity(process.config().cluster(), id).toString());
    }

    @Override
    public String unit() {
        return unitOf(process);
    }

    static String unitOf(PatroniProcess process) {
        return process.unit().orElse(process.config().cluster() + "/" + process.name());
    }

    /** Patroni has no lock that a client could take, so the engine claims the members' hosts. */
    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) {
        return Optional.of(new ServiceCluster(
                before.members().size(),
                before.members().stream().flatMap(ClusterMember::hostNames).collect(Collectors.toSet()),
                Optional.empty()));
    }

    @Override
    public Handover handover() {
        return Handover.SWITCHOVER;
    }

    @Override
    public boolean isLeader(HostAccess host) throws InterruptedException {
        try {
            return host.isPlanning()
                    ? before.leads()
                    : query(host).api().status().mayServeAsLeader();
        } catch (Failure unknown) {
            return false;
        }
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return starts(target, unit());
    }

    static boolean starts(Disruption.Target target, String unit) {
        return switch (target) {
            case Disruption.Unit(String name) -> unit.equals(name) || unit.equals(name + ".service");
            case Disruption.Container _ -> false;
            case Disruption.WholeHost _ -> true;
        };
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
        if (situation.purpose() == Purpose.PLAN) {
            return verdict(query(host), before, situation);
        }
        Countdown time = new Countdown(host, guardSettings.spareTimeout());
        while (true) {
            GuardVerdict verdict = verdictNow(host, situation);
            if (!(verdict instanceof GuardVerdict.Denied denied)
                    || denied.reason() != GuardVerdict.Reason.PEERS_UNHEALTHY
                    || time.isOver()) {
                return verdict;
            }
            host.reportProgress("waiting for the other members " + time + ": " + denied.why());
            host.pause(POLL_INTERVAL);
        }
    }

    private GuardVerdict verdictNow(HostAccess host, Situation situation) throws Failure, InterruptedException {
        try {
            PatroniQuery query = query(host);
            return verdict(query, query.now(), situation);
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return UnqueriedMember.denial(
                    GuardVerdict.Reason.PEERS_UNHEALTHY, host.name(), failure.getMessage(), UnqueriedMember.API_HELP);
        }
    }

    /** Applies the rules, and checks that Patroni would accept the switchover or the restart that is to follow. */
    private GuardVerdict verdict(PatroniQuery query, ClusterView view, Situation situation)
            throws Failure, InterruptedException {
        GuardVerdict verdict = rules(query, view, situation).verdict();
        boolean posts =
                verdict instanceof GuardVerdict.Denied denied ? denied.remedy().isPresent() : restartsInPlace;
        if (!posts) {
            return verdict;
        }
        String rejected = "Patroni on " + query.host().name() + " would reject the "
                + (verdict instanceof GuardVerdict.Denied ? "switchover" : "restart");
        return switch (query.api().writeAccess()) {
            case GRANTED -> verdict;
            case UNAUTHORIZED ->
                new GuardVerdict.Denied(
                        rejected + " with 401 Unauthorized",
                        "correct ctl.authentication, or reload Patroni if restapi.authentication has changed",
                        verdict.seen());
            case FORBIDDEN ->
                new GuardVerdict.Denied(
                        rejected + " with 403 Forbidden",
                        "add the host's own address to restapi.allowlist and reload Patroni; with restapi.verify_client,"
                                + " check ctl.certfile",
                        verdict.seen());
        };
    }

    private SpareRules rules(PatroniQuery query, ClusterView view, Situation situation)
            throws Failure, InterruptedException {
        List<LimitChange> limits =
                view.leads() && view.own().isRestartPending() ? query.limitChanges(view.config()) : List.of();
        return new SpareRules(
                view,
                new SpareRules.Circumstances(
                        guardSettings.minReplicas(),
                        situation.stopped().stream()
                                .flatMap(other -> other instanceof PatroniMember member
                                        ? Stream.of(member.process().name())
                                        : Stream.empty())
                                .collect(Collectors.toSet()),
                        situation.started().size(),
                        before.isDown(),
                        restartsInPlace
                                && !view.isStandbyCluster()
                                && limits.stream().anyMatch(LimitChange::isLowered),
                        limits.stream().anyMatch(LimitChange::isRaised)
                                ? lowLimits(query, view, situation.purpose())
                                : Set.of(),
                        view.others().isEmpty() && (!situation.started().isEmpty() || hasJoiningPeer(query))));
    }

    /** Returns the replicas with a pending restart that are not known to have raised their limits by then. */
    private static Set<String> lowLimits(PatroniQuery query, ClusterView view, Purpose purpose)
            throws Failure, InterruptedException {
        Set<String> low = view.others().stream()
                .filter(ClusterMember::isRestartPending)
                .map(ClusterMember::name)
                .collect(Collectors.toCollection(HashSet::new));
        for (PatroniQuery peer : query.peersInPlay()) {
            if (purpose == Purpose.PLAN
                    || peer.limitChanges(view.config()).stream().noneMatch(LimitChange::isRaised)) {
                low.remove(peer.process().name());
            }
        }
        return low;
    }

    /** Whether a member has just been started, which would be promoted with stale data if the primary stopped now. */
    private static boolean hasJoiningPeer(PatroniQuery query) throws Failure, InterruptedException {
        for (PatroniQuery peer : query.peersInPlay()) {
            try {
                if (!peer.api().status().mayServeAsLeader()) {
                    return true;
                }
            } catch (Failure starting) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void prepare(HostAccess host, Act remedy) throws Failure, InterruptedException {
        PatroniQuery query = query(host);
        ClusterView view = query.now();
        if (view.leads()) {
            new Switchover(query)
                    .to(rules(query, view, new Situation(Purpose.ACT, true, List.of(), List.of()))
                            .candidates());
            var _ = awaitBack(host);
        }
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        return MemberReturn.of(process, settings, before).await(host);
    }

    /** Returns a query through the member's current process, which an earlier task may have replaced. */
    private PatroniQuery query(HostAccess host) throws Failure, InterruptedException {
        return new PatroniQuery(
                host, HostInstances.query(host, process.unit()).find(process).orElse(process), settings);
    }
}
