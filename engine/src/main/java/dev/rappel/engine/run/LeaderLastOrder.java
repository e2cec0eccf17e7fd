package dev.rappel.engine.run;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.order.Leaders;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.PlannedInterruptions;
import dev.rappel.engine.run.guard.PlayGuards;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the leader of a guarded cluster out of the next batch of a rolling play while any of its
 * followers is pending, and moves hosts that start a stopped member to the front. Unless a switchover
 * is planned, only candidates for the next batch are queried, and only in plays that may interrupt a member.
 * A play that has fixed its order is left as it is.
 */
final class LeaderLastOrder {
    private final RunControl control;
    private final TaskInputs inputs;
    private final PlayGuards guards;

    private final PlannedInterruptions planned;

    private final Map<String, List<AffectedMember>> members = new ConcurrentHashMap<>();

    LeaderLastOrder(RunControl control, TaskInputs inputs, PlayGuards guards) {
        this.control = control;
        this.inputs = inputs;
        this.guards = guards;
        this.planned = guards.planned();
    }

    /** Returns the initial order, with the hosts that were leaders at plan time at the end. */
    List<String> initial(List<String> hosts) {
        return keepsOrder()
                ? hosts
                : hosts.stream().sorted(Comparator.comparing(planned::isLeader)).toList();
    }

    private boolean keepsOrder() {
        return guards.play().strategy().keepsOrder();
    }

    /**
     * Adjusts the order chosen by the strategy. Hosts that match the strategy's {@code last} condition stay at the
     * end, except as {@link Leaders#tiers} describes.
     */
    List<String> apply(StrategyHostSorter.Decided decided, int batchSize) throws InterruptedException {
        if (keepsOrder() || planned.isEmpty()) {
            return decided.hosts();
        }
        List<String> order = new ArrayList<>();
        for (List<String> tier : tiers(decided)) {
            Map<String, Integer> postponed = new LinkedHashMap<>();
            for (String host : tier.stream()
                    .sorted(Comparator.comparing(other -> !planned.startsFirst(other)))
                    .toList()) {
                int rank = order.size() < batchSize && planned.hasPeerIn(tier, host)
                        ? guards.leaders(List.of(host), this::membersOn).rank(host)
                        : 0;
                if (rank == 0) {
                    order.add(host);
                } else {
                    postponed.put(host, rank);
                }
            }
            postponed.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .forEach(leader -> order.add(leader.getKey()));
        }
        return order;
    }

    private List<List<String>> tiers(StrategyHostSorter.Decided decided) throws InterruptedException {
        return decided.last().isEmpty() || !planned.hasSwitchover()
                ? decided.tiers()
                : guards.leaders(decided.hosts(), this::membersOn).tiers(decided.tiers());
    }

    private List<AffectedMember> membersOn(String host) throws InterruptedException {
        if (!members.containsKey(host)) {
            RunAs privileges = inputs.calls().elevatedPrivileges(guards.play(), inputs.host(host));
            try {
                members.put(
                        host,
                        control.stop()
                                .interruptibly(() -> guards.finder()
                                        .allOn(
                                                guards.host(guards.placeOf(host), host, privileges),
                                                privileges,
                                                service -> planned.mayInterrupt(host, service))));
            } catch (Failure unknown) {
                // The order is only a preference: the guard still transfers leadership.
                members.put(host, List.of());
            }
        }
        return members.getOrDefault(host, List.of());
    }
}
