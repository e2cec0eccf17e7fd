package dev.rappel.modules.guards;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether a member can be interrupted now and, during a run, waits until it can.
 *
 * @param clusterId the cluster that the run has locked and reserved for the member; empty if it could not be queried
 */
record SpareCheck(MemberQuery query, Optional<String> clusterId, ServiceMember.Situation situation, Basis basis) {

    /** Judges a member from an earlier query, without waiting. */
    GuardVerdict plan(Sighting found) throws InterruptedException {
        Sighting now = query.peers().complete(found);
        return unlessInstalling(judge(now, Duration.ZERO), now);
    }

    GuardVerdict await() throws Failure, InterruptedException {
        Duration timeout = query.server().variables().spareTimeout();
        Optional<Countdown> time = Optional.empty();
        while (true) {
            boolean last = time.isPresent() && time.get().isOver();
            Sighting now = query.cluster();
            GuardVerdict verdict = judge(borrowIfNeeded(now), timeout);

            boolean mayRecover = verdict instanceof GuardVerdict.Denied refusal
                    && refusal.reason() != GuardVerdict.Reason.TOO_FEW_MEMBERS;
            if (last || !mayRecover) {
                verdict = unlessInstalling(verdict, now);
            }
            // Earlier iterations extend nothing, because the verdicts of the act's other guards age meanwhile.
            Duration probeTime = query.server().time().take();
            if (!(verdict instanceof GuardVerdict.Denied denied)) {
                query.host().extendVerdict(probeTime);
                return verdict;
            }
            if (denied.remedy().isPresent() || last) {
                return verdict;
            }
            // Started only now, so that an outage which the first check saw has lasted the whole timeout at the last.
            time = time.or(() -> Optional.of(new Countdown(query.host(), timeout)));
            query.host()
                    .reportProgress("waiting for " + query.service() + " " + time.orElseThrow() + ": " + denied.why());
            query.host().pause(MemberQuery.POLL_INTERVAL);
        }
    }

    /** A guard that nobody has named refuses nothing in a cluster that has served no one before this job. */
    private GuardVerdict unlessInstalling(GuardVerdict verdict, Sighting sighting) throws InterruptedException {
        boolean refuses = switch (verdict) {
            case GuardVerdict.Denied denied -> denied.remedy().isEmpty();
            case GuardVerdict.Allowed allowed -> !allowed.notices().hazards().isEmpty();
        };
        if (refuses
                && !(basis instanceof Basis.Named)
                && sighting instanceof Sighting.Clustered(ClusterView view)
                && query.isInNewCluster(view)) {
            return new SparePolicy(view, stopped(), 0, SparePolicy.Phase.INSTALLATION).installing();
        }
        return verdict;
    }

    /** The change that is to be rolled back may be the reason why the member cannot be queried. */
    private Sighting borrowIfNeeded(Sighting sighting) throws InterruptedException {
        if (!isRollback()
                || !(sighting instanceof Sighting.Unknown
                        || sighting.cluster().filter(ClusterView::isSilent).isPresent())) {
            return sighting;
        }
        Optional<ClusterView> borrowed = query.peers().borrowView();
        if (borrowed.isEmpty()) {
            return sighting;
        }
        query.history().expectHealthy(query.host().name(), query.unit());
        return new Sighting.Clustered(borrowed.get());
    }

    private GuardVerdict judge(Sighting sighting, Duration settleTime) throws InterruptedException {
        try {
            return switch (sighting) {
                case Sighting.Absent _, Sighting.Standalone _ -> new GuardVerdict.Allowed(ModuleCall.nothing());
                case Sighting.Unknown(Failure failure) -> throw failure;
                case Sighting.Clustered(ClusterView view) -> {
                    requireSameCluster(view);
                    yield new SparePolicy(view, stopped(), situation.started().size(), phase(view, settleTime))
                            .verdict();
                }
            };
        } catch (Failure failure) {
            return SparePolicy.unknown(query.service(), query.host().name(), failure);
        }
    }

    private void requireSameCluster(ClusterView view) throws Failure {
        if (!isRollback()
                && query.server().file().document().permanentId()
                && !clusterId.equals(Optional.of(view.id()))) {
            throw Failure.of(Failure.Kind.FAILED, "it is now a member of another cluster, " + view.id());
        }
    }

    private SparePolicy.Phase phase(ClusterView view, Duration settleTime) throws InterruptedException {
        ServiceHistory history = query.history();
        if (history.isIncomplete(view) && query.isInNewCluster(view)) {
            return SparePolicy.Phase.INSTALLATION;
        }
        boolean repairable = view.isDown() && (isRollback() || !history.wasUp(view));
        return repairable && (settleTime.isZero() || history.staysDown(query.host(), view, settleTime))
                ? SparePolicy.Phase.REPAIR
                : SparePolicy.Phase.SERVING;
    }

    private Set<String> stopped() {
        return situation.stopped().stream()
                .flatMap(other ->
                        other instanceof FileMember member ? member.found().cluster().stream() : Stream.empty())
                .map(view -> view.list().self())
                .collect(Collectors.toSet());
    }

    private boolean isRollback() {
        return situation.purpose() == ServiceMember.Purpose.ROLLBACK;
    }
}
