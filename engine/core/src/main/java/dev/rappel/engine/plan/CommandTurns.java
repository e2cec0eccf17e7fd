package dev.rappel.engine.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster on whose members the commands of a play take turns, as it was during planning.
 *
 * @param id the cluster's identity; empty if a member could not be queried
 * @param hosts the hosts in the expected order
 * @param down those of them that go first, because their members are down and the cluster cannot spare another
 * @param leader the one of them that goes last, because it leads the cluster
 */
public record CommandTurns(
        String service, Optional<String> id, List<String> hosts, List<String> down, Optional<String> leader) {
    public CommandTurns {
        hosts = List.copyOf(hosts);
        down = List.copyOf(down);
    }

    /** Returns the order of hosts within a batch: members that are down first, leaders last. */
    public static Comparator<String> order(List<CommandTurns> clusters) {
        Map<String, Integer> ranks = new HashMap<>();
        clusters.forEach(cluster -> cluster.leader().ifPresent(host -> ranks.put(host, 1)));
        clusters.forEach(cluster -> cluster.down().forEach(host -> ranks.put(host, -1)));
        return Comparator.comparingInt(host -> ranks.getOrDefault(host, 0));
    }

    public CommandTurns sorted(Comparator<String> order) {
        return new CommandTurns(service, id, hosts.stream().sorted(order).toList(), down, leader);
    }
}
