package dev.rappel.engine.plan.order;

import dev.rappel.engine.module.Handover;
import dev.rappel.engine.playbook.model.Strategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The order of a partition's hosts, for both planning and running.
 *
 * <ol>
 *   <li>The batches of a killed run are formed again, so that the same hosts succeed or fail together.
 *   <li>The others follow in the order of the strategy, with those that match its {@code last} condition at the end.
 *   <li>Within each of these two groups, hosts that start a stopped member go first. Leaders go last, by the cost of
 *       their handover: a role whose host goes last moves only once. A play that has fixed its order is exempt.
 * </ol>
 *
 * @param first the hosts that start a stopped member
 * @param leaders the costliest handover of each host that is known to lead a cluster
 */
public record HostOrder(
        Strategy strategy, List<List<String>> resumed, Set<String> first, Map<String, Handover> leaders) {

    /** @param recorded the batches of a killed run in this play, in any partition */
    public static HostOrder of(Strategy strategy, List<String> partition, List<List<String>> recorded) {
        Set<String> unassigned = new HashSet<>(strategy.rolls() ? partition : List.of());
        int largest =
                strategy.batches(partition).stream().mapToInt(List::size).max().orElse(0);
        List<List<String>> resumed = new ArrayList<>();
        for (List<String> batch : recorded) {
            // The play may have been edited to change fewer hosts at once.
            if (unassigned.containsAll(batch) && batch.size() <= largest) {
                batch.forEach(unassigned::remove);
                resumed.add(batch);
            }
        }
        return new HostOrder(strategy, resumed, Set.of(), Map.of());
    }

    public HostOrder with(Set<String> starting, Map<String, Handover> leading) {
        return new HostOrder(strategy, resumed, starting, strategy.keepsOrder() ? Map.of() : leading);
    }

    /** Returns the hosts that the strategy has sorted, the next one first. */
    public List<String> sort(StrategyHostSorter.Decided sorted) {
        Set<String> last = last(sorted);
        Stream<String> others = strategy.keepsOrder() || !strategy.rolls()
                ? sorted.hosts().stream()
                : Stream.concat(sorted.last().stream(), sorted.hosts().stream())
                        .distinct()
                        .sorted(Comparator.<String, Boolean>comparing(last::contains)
                                .thenComparing(byRole(first, leaders)));
        return Stream.concat(
                        resumed.stream().flatMap(List::stream).filter(Set.copyOf(sorted.hosts())::contains), others)
                .distinct()
                .toList();
    }

    /** A {@code last} condition that selects a leader is meant to save handovers, so it includes every switchover. */
    private Set<String> last(StrategyHostSorter.Decided sorted) {
        Set<String> last = new HashSet<>(sorted.last());
        if (last.stream().anyMatch(leaders::containsKey)) {
            leaders.keySet().stream()
                    .filter(host -> leaders.get(host) == Handover.SWITCHOVER)
                    .forEach(last::add);
        }
        return last;
    }

    /** Orders hosts that are otherwise equal, also within a batch. */
    public static Comparator<String> byRole(Set<String> first, Map<String, Handover> leaders) {
        return Comparator.comparingInt(host -> first.contains(host)
                ? -1
                : switch (leaders.get(host)) {
                    case null -> 0;
                    case TRANSFER -> 1;
                    case SWITCHOVER -> 2;
                });
    }

    /** Returns the size of the batch with a zero-based number, if so many of all hosts are left. */
    public int batchSize(int number, int all, int left) {
        return number < resumed.size() ? resumed.get(number).size() : strategy.next(number, all, left);
    }

    /** Splits all hosts of the partition, in order. */
    public List<List<String>> batches(List<String> hosts) {
        List<List<String>> batches = new ArrayList<>();
        for (int done = 0; done < hosts.size(); done += batches.getLast().size()) {
            batches.add(hosts.subList(done, done + batchSize(batches.size(), hosts.size(), hosts.size() - done)));
        }
        return batches;
    }
}
