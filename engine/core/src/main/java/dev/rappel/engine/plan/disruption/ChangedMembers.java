package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clusters on the hosts that a roll changes without a known interruption. Their leaders go last too: a script may
 * restart anything, and a mistake should meet a follower first.
 *
 * @param reorders false for an Ansible play without a visible interruption, which may rely on Ansible's order
 * @param incomplete whether a leader may have been missed
 */
record ChangedMembers(List<GuardedCluster> clusters, boolean reorders, boolean incomplete) {
    private static final ChangedMembers NONE = new ChangedMembers(List.of(), false, false);

    /** @param interrupts whether any step interrupts something, or may do so */
    static ChangedMembers find(PlayPlan plan, Play play, boolean interrupts, MemberFindings findings, Parallel parallel)
            throws InterruptedException {
        Strategy strategy = play.strategy();
        if (!plan.rolls()
                || plan.hosts().size() < 2
                || strategy.keepsOrder()
                || strategy.order().isPresent()
                || strategy.last().isPresent()) {
            return NONE;
        }
        List<String> hosts = plan.hosts().stream()
                .filter(host -> !findings.interruptingHosts().contains(host))
                .filter(host -> plan.tasks().stream().anyMatch(task -> !task.readOnly() && task.mayChange(host)))
                .toList();
        List<GuardedCluster> clusters = parallel.each(hosts, findings::rolesOn).stream()
                .flatMap(List::stream)
                .collect(
                        Collectors.groupingBy(role -> role.member().cluster(), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(cluster -> describe(cluster.getKey(), cluster.getValue(), findings.memberHosts(cluster.getKey())))
                .toList();
        return new ChangedMembers(
                clusters,
                interrupts || !play.tasks().stream().allMatch(Task::isAnsible),
                findings.handovers().isEmpty() && hosts.stream().anyMatch(findings::areRolesUnknown));
    }

    private static GuardedCluster describe(
            AffectedMember.ClusterKey key, List<MemberFindings.Role> roles, List<String> interrupted) {
        Optional<AffectedMember> leader = roles.stream()
                .filter(MemberFindings.Role::leads)
                .map(MemberFindings.Role::member)
                .findFirst();
        return new GuardedCluster(
                key.service(),
                key.id(),
                Stream.concat(roles.stream().map(role -> role.member().host()), interrupted.stream())
                        .toList(),
                leader.map(AffectedMember::host),
                leader.map(found -> found.member().handover()),
                List.of());
    }

    /** See {@link PlayPlan#ordered}. */
    List<GuardedCluster> ordered() {
        return reorders ? clusters : List.of();
    }

    /** Adds the leaders and their place to a play's policy. */
    String addTo(String policy) {
        String leaders = clusters.stream()
                .flatMap(cluster -> cluster.leader().map(host -> host + " leads " + cluster.service()).stream())
                .collect(Collectors.joining(", "));
        return leaders.isEmpty()
                ? policy + (incomplete ? "; no leader was found, which may need `become`" : "")
                : policy + (reorders ? "; leader last: " : "; in Ansible's order: ") + leaders;
    }
}
