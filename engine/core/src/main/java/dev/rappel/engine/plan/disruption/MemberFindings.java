package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Queries the hosts for the cluster members that a play interrupts, and for their roles. Thread-safe. */
final class MemberFindings {
    /** The members that one act interrupts, or why they could not be found. */
    record Finding(Act act, List<AffectedMember> members, List<AffectedMember> leaders, Optional<Failure> failure) {}

    record Role(AffectedMember member, boolean leads) {}

    private final Map<String, List<Role>> roles = new ConcurrentHashMap<>();
    private final Set<String> unknownRoles = ConcurrentHashMap.newKeySet();
    private final CallResolver resolver;
    private final MemberFinder finder;
    private final DisruptionPlanner.Access access;

    /** The steps that control a service, by host. */
    private final Map<String, List<PlannedStep>> calls;

    private final Map<Place, List<Finding>> findings = new ConcurrentHashMap<>();

    /** Maps each host to the index of its first task that interrupts a cluster member. */
    private final Map<String, Integer> firstInterruption = new ConcurrentHashMap<>();

    private final Map<String, Handover> handovers = new ConcurrentHashMap<>();
    private final Map<AffectedMember.ClusterKey, Set<String>> memberHosts = new ConcurrentHashMap<>();

    /** The leaders' hosts that wait for the rest of their batch before their first change. */
    private final Set<String> heldBack = ConcurrentHashMap.newKeySet();

    MemberFindings(
            CallResolver resolver, MemberFinder finder, DisruptionPlanner.Access access, List<PlannedStep> steps) {
        this.resolver = resolver;
        this.finder = finder;
        this.access = access;
        this.calls =
                steps.stream().filter(PlannedStep::controlsService).collect(Collectors.groupingBy(PlannedStep::host));
    }

    /** Returns the hosts with a step that controls a service. */
    List<String> hosts() {
        return List.copyOf(calls.keySet());
    }

    List<Finding> at(Place step) {
        return findings.getOrDefault(step, List.of());
    }

    /** Returns the members that each examined step interrupts. */
    Map<Place, List<AffectedMember>> members() {
        Map<Place, List<AffectedMember>> members = new HashMap<>();
        findings.forEach((step, found) -> members.put(
                step,
                found.stream().flatMap(finding -> finding.members().stream()).toList()));
        return members;
    }

    /** Returns the hosts that interrupt a cluster member. */
    Set<String> interruptingHosts() {
        return firstInterruption.keySet();
    }

    /** Returns the index of a host's first task that interrupts a cluster member, or -1. */
    int firstInterruption(String host) {
        return firstInterruption.getOrDefault(host, -1);
    }

    /** Returns how the leader on each host passes on its role. */
    Map<String, Handover> handovers() {
        return handovers;
    }

    List<String> memberHosts(AffectedMember.ClusterKey cluster) {
        return List.copyOf(memberHosts.getOrDefault(cluster, Set.of()));
    }

    boolean isHeldBack(String host) {
        return heldBack.contains(host);
    }

    /** Whether the host starts a service without interrupting a member, and therefore goes first. */
    boolean startsFirst(String host) {
        return !firstInterruption.containsKey(host)
                && calls.getOrDefault(host, List.of()).stream()
                        .flatMap(call -> call.acts().stream())
                        .anyMatch(Act::startsService);
    }

    /** Whether a kill has cut off the start of a stopped member, which its host now repeats as a restart. */
    boolean runsAhead(String host, List<Interruption.Member> restarting) {
        return restarting.stream().anyMatch(member -> member.host().equals(host))
                && calls.getOrDefault(host, List.of()).stream()
                        .filter(call -> call.number() == firstInterruption(host))
                        .flatMap(call -> call.call().orElseThrow().history().attempts().stream())
                        .anyMatch(attempt -> !attempt.leavesMemberDown());
    }

    /** Finds the leaders on a host that only a task which is known later may interrupt. The run puts those last too. */
    boolean findLeaders(String name) throws InterruptedException {
        rolesOn(name).stream()
                .filter(Role::leads)
                .forEach(role -> addLeader(name, role.member().member().handover()));
        return true;
    }

    void addLeader(String host, Handover handover) {
        handovers.merge(host, handover, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /** Returns all members on a host, which is queried once. */
    List<Role> rolesOn(String name) throws InterruptedException {
        List<Role> known = roles.get(name);
        if (known != null) {
            return known;
        }
        Play play = finder.play();
        RunAs user = resolver.elevatedPrivileges(play, play.names().host(name).orElseThrow());
        List<Role> found = new ArrayList<>();
        try {
            HostAccess host = access.to(name, user);
            for (AffectedMember member : finder.allOn(host, user, _ -> true)) {
                found.add(new Role(member, member.member().isLeader(host)));
                if (user.equals(RunAs.LOGIN)) {
                    unknownRoles.add(name);
                }
            }
        } catch (Failure unknown) {
            // The order is only a preference.
            unknownRoles.add(name);
        }
        roles.put(name, found);
        return found;
    }

    /** Whether {@link #rolesOn} may have missed a leader: a member that cannot be queried counts as a follower. */
    boolean areRolesUnknown(String host) {
        return unknownRoles.contains(host);
    }

    /** Finds the members that the planned acts of a host interrupt. */
    boolean findMembers(String host) throws Failure, InterruptedException {
        for (PlannedStep call : calls.getOrDefault(host, List.of())) {
            List<Finding> found = new ArrayList<>();
            for (Act act : call.acts()) {
                Finding finding = find(call, act);
                found.add(finding);
                for (AffectedMember member : finding.members()) {
                    firstInterruption.putIfAbsent(host, call.number());
                    memberHosts
                            .computeIfAbsent(member.cluster(), _ -> ConcurrentHashMap.newKeySet())
                            .add(member.host());
                }
                for (AffectedMember leader : finding.leaders()) {
                    if (leader.member().handoverRewritesConfig()) {
                        heldBack.add(host);
                    }
                    addLeader(host, leader.member().handover());
                }
            }
            findings.put(call.place(), found);
        }
        return true;
    }

    private Finding find(PlannedStep call, Act act) throws Failure, InterruptedException {
        try {
            CallResolution.Ready<?, ?> ready = call.call().orElseThrow();
            HostAccess host = access.to(ready.on(), ready.privileges());
            DisruptedMembers found =
                    finder.disruptedBy(act, host, ready.privileges(), finder.settings(call.task(), ready));
            MemberFinder.requireAttached(act, found, host);
            List<AffectedMember> members = found.guarded();
            List<AffectedMember> leading = new ArrayList<>();
            for (AffectedMember member : members) {
                if (member.member().isLeader(host)) {
                    leading.add(member);
                }
            }
            return new Finding(act, members, leading, Optional.empty());
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return new Finding(act, List.of(), List.of(), Optional.of(failure));
        }
    }
}
