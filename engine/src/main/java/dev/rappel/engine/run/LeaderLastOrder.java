package dev.rappel.engine.run;

import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.plan.AffectedMember;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the leader of a guarded cluster out of the next batch of a rolling play while one of its
 * followers is still to come, and lets hosts that start a stopped member go first. Only candidates
 * for the next batch are queried, and only in plays that interrupt a member or may do so.
 */
final class LeaderLastOrder {
    private final PlayGuards guards;

    /** For each host that the plan shows as interrupted, the interrupted hosts of its clusters. */
    private final Map<String, Set<String>> peers = new HashMap<>();

    /** The hosts on which a task that is known later may interrupt something. */
    private final Set<String> undecided = new HashSet<>();

    private final Map<String, List<AffectedMember>> members = new HashMap<>();

    private final Set<String> startsFirst;

    LeaderLastOrder(PlayGuards guards) {
        this.guards = guards;
        this.startsFirst = guards.plan().startsFirst().keySet();
        for (GuardedCluster cluster : guards.plan().clusters()) {
            cluster.hosts()
                    .forEach(host ->
                            peers.computeIfAbsent(host, _ -> new HashSet<>())
                                    .addAll(cluster.hosts()));
        }
        for (TaskPlan planned : guards.plan().tasks()) {
            Task task = guards.play().tasks().get(planned.number());
            List<String> later =
                    planned.outlooks().stream()
                            .filter(outlook ->
                                    outlook.turns().stream()
                                            .anyMatch(PlannedOutcome.Later.class::isInstance))
                            .map(TaskPlan.HostOutlook::host)
                            .toList();
            if (!later.isEmpty()
                    && guards.context()
                            .calls()
                            .modules()
                            .module(task.module())
                            .mayDisrupt(task.arguments().keySet())) {
                undecided.addAll(later);
            }
        }
    }

    /** Moves the planned leaders to the end, as a first guess. */
    List<String> initial(List<String> hosts) {
        Set<String> leaders =
                guards.plan().clusters().stream()
                        .flatMap(cluster -> cluster.leader().stream())
                        .collect(Collectors.toSet());
        return hosts.stream().sorted(Comparator.comparing(leaders::contains)).toList();
    }

    /** Adjusts the strategy's order; hosts that its {@code last} selects stay behind all others. */
    List<String> apply(StrategyHostSorter.Decided decided, int batchSize)
            throws InterruptedException {
        if (peers.isEmpty() && undecided.isEmpty()) {
            return decided.hosts();
        }
        List<String> order = new ArrayList<>();
        for (List<String> tier : decided.tiers()) {
            List<String> leaders = new ArrayList<>();
            for (String host :
                    tier.stream()
                            .sorted(Comparator.comparing(other -> !startsFirst.contains(other)))
                            .toList()) {
                boolean postpone =
                        order.size() < batchSize
                                && hasPeerIn(tier, host)
                                && guards.anyLeads(membersOn(host));
                (postpone ? leaders : order).add(host);
            }
            order.addAll(leaders);
        }
        return order;
    }

    private boolean hasPeerIn(List<String> hosts, String host) {
        Set<String> candidates = peers.getOrDefault(host, undecided);
        return candidates.contains(host)
                && hosts.stream()
                        .anyMatch(other -> !other.equals(host) && candidates.contains(other));
    }

    private List<AffectedMember> membersOn(String host) throws InterruptedException {
        if (!members.containsKey(host)) {
            RunAs rights =
                    guards.context()
                            .calls()
                            .privilegedRights(guards.play(), guards.context().host(host));
            try {
                members.put(
                        host,
                        guards.context()
                                .stop()
                                .breakable(() ->
                                        guards.finder()
                                                .allOn(
                                                        guards.host(
                                                                guards.placeOf(host), host, rights),
                                                        rights)));
            } catch (Failure unknown) {
                // The order is only a preference: the guard still transfers leadership.
                members.put(host, List.of());
            }
        }
        return members.getOrDefault(host, List.of());
    }
}
