package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.disruption.MemberFindings.Finding;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Asks the service guards about each planned interruption of one play, as if the earlier ones had happened. */
final class GuardSimulation {
    private static final NoteKind START_ASSUMED = new NoteKind("start-assumed");

    private final MemberFinder finder;
    private final DisruptionPlanner.Access access;
    private final ReservationOutlook reservations;
    private final MemberFindings findings;
    private final PlannedStops stops;
    private final Set<String> repairedFirst;

    private final Map<Place, PlannedOutcome> blocked = new HashMap<>();
    private final List<Hazard> hazards = new ArrayList<>();

    /** The run waits for a member that a killed run was restarting, and rolls its host back if it stays down. */
    private final List<Interruption.Member> restarting;

    private final SequencedMap<AffectedMember.ClusterKey, ClusterSummary> clusters = new LinkedHashMap<>();

    GuardSimulation(
            MemberFinder finder,
            DisruptionPlanner.Access access,
            ReservationOutlook reservations,
            MemberFindings findings,
            PlannedStops stops,
            Set<String> repairedFirst,
            List<Interruption.Member> restarting) {
        this.finder = finder;
        this.access = access;
        this.reservations = reservations;
        this.findings = findings;
        this.stops = stops;
        this.repairedFirst = repairedFirst;
        this.restarting = restarting;
    }

    /** Returns the outcomes of the steps that are not safe. */
    Map<Place, PlannedOutcome> blocked() {
        return blocked;
    }

    Notices hazards() {
        return Notices.of(hazards);
    }

    List<GuardedCluster> clusters() {
        return clusters.entrySet().stream()
                .map(entry -> entry.getValue().toPlan(entry.getKey()))
                .toList();
    }

    /** Simulates a step that controls a service. Steps must be passed in the order of execution. */
    void simulate(PlannedStep call, boolean serial) throws Failure, InterruptedException {
        for (Finding finding : findings.at(call.place())) {
            simulate(call, finding, serial);
        }
    }

    private void simulate(PlannedStep call, Finding finding, boolean serial) throws Failure, InterruptedException {
        String on = call.on();
        finding.failure().ifPresent(failure -> block(call, failure.getMessage(), failure.help()));
        finding.act().effects(ServiceStart.class).forEach(start -> simulateStart(call, start.target()));
        if (finding.members().isEmpty() && repairedFirst.contains(on)) {
            // A command that would restart the member may start it while it is down. The run's guard decides.
            MemberFinder.guardedDisruptions(finding.act()).stream()
                    .filter(disruption -> disruption.extent() != Disruption.Extent.LASTING)
                    .forEach(disruption -> simulateStart(call, disruption.target()));
        }
        stops.forget(on, stopped -> finding.members().stream().anyMatch(stopped::isSameMember));
        for (AffectedMember member : finding.members()) {
            askGuard(call, finding, member, serial);
        }
        boolean lasting = MemberFinder.guardedDisruptions(finding.act()).stream()
                .anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING);
        if (lasting && !blocked.containsKey(call.place())) {
            for (AffectedMember member : finding.members()) {
                stops.add(on, member, MemberFinder.guardedTargets(finding.act()));
            }
        }
    }

    private void askGuard(PlannedStep call, Finding finding, AffectedMember member, boolean serial)
            throws Failure, InterruptedException {
        ClusterSummary summary = clusters.computeIfAbsent(member.cluster(), _ -> new ClusterSummary());
        HostAccess host = access.to(call.on(), member.privileges());
        if (!summary.hasHosts()) {
            reservations
                    .note(finder, member, host, findings.memberHosts(member.cluster()))
                    .ifPresent(summary::add);
        }
        summary.addHost(call.on(), finding.leaders().contains(member));
        List<AffectedMember> certain = stops.certainlyDown(member.cluster());
        List<AffectedMember> possible = stops.possiblyDown(member.cluster());
        GuardVerdict verdict = member.withUnknownAsHazard(
                member.member().canSpare(host, situation(member, finding.members(), certain, serial)));
        switch (certain.isEmpty() ? reservations.review(finder, verdict, member, host) : verdict) {
            case GuardVerdict.Allowed allowed -> {
                allowed.notices().notes().forEach(summary::add);
                hazards.addAll(allowed.notices().on(call.on()).hazards());
            }
            case GuardVerdict.Denied denied
            when denied.remedy().isEmpty() ->
                block(call, denied.why(), CommandRules.helpFor(finding.act(), denied.help()));
            case GuardVerdict.Denied _ -> summary.handsOver(member, call.number(), serial);
        }
        if (certain.size() < possible.size()
                && !blocked.containsKey(call.place())
                && member.withUnknownAsHazard(
                                member.member().canSpare(host, situation(member, finding.members(), possible, serial)))
                        instanceof GuardVerdict.Denied denied
                && denied.remedy().isEmpty()) {
            summary.add(START_ASSUMED.of(
                    "the plan assumes that a task after the stop starts each member again; if none does, the"
                            + " run fails before the quorum is lost"));
            stops.denyIfStillDown(member.cluster(), denied);
        }
    }

    private void simulateStart(PlannedStep call, Disruption.Target target) {
        for (GuardVerdict.Denied denied : stops.start(call.on(), target)) {
            block(
                    call,
                    "the member remains stopped until this task, and in the meantime " + denied.why(),
                    "move this task to the play that stops the member; to accept an outage, set"
                            + " `allow_outage: true` on that play");
        }
    }

    private ServiceMember.Situation situation(
            AffectedMember member, List<AffectedMember> together, List<AffectedMember> down, boolean serial) {
        Map<Disruption.Target, Set<String>> starts = new HashMap<>();
        stops.starts()
                .forEach((target, hosts) -> hosts.stream()
                        // A member that runs now and is started after a planned stop adds no vote.
                        .filter(host -> !findings.interruptingHosts().contains(host))
                        .forEach(host -> starts.computeIfAbsent(target, _ -> new HashSet<>())
                                .add(host)));
        restarting.stream()
                .filter(other -> !other.host().equals(member.host()))
                .forEach(other -> starts.computeIfAbsent(new Disruption.Unit(other.unit()), _ -> new HashSet<>())
                        .add(other.host()));
        List<Disruption.Target> started = new ArrayList<>();
        starts.forEach((target, hosts) -> {
            if (member.member().isStartedBy(target)) {
                hosts.forEach(_ -> started.add(target));
            }
        });
        return new ServiceMember.Situation(
                ServiceMember.Purpose.PLAN,
                serial,
                Stream.concat(down.stream().map(AffectedMember::member), member.peersAmong(together).stream())
                        .toList(),
                started);
    }

    private void block(PlannedStep call, String why, String help) {
        blocked.putIfAbsent(
                call.place(),
                new PlannedOutcome.Blocked(call.call().orElseThrow().title(), why, help));
    }
}
