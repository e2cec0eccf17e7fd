package dev.rappel.engine.plan.order;

import dev.rappel.engine.module.Handover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The hosts that lead a guarded cluster, and the order that follows from them: followers, then leaders by the cost of
 * their handover. A role whose host goes last moves only once, because no host is left that it could move to and back
 * from.
 *
 * @param handovers the costliest handover of each host that leads a cluster
 */
public record Leaders(Map<String, Handover> handovers) {
    public Leaders {
        handovers = Map.copyOf(handovers);
    }

    /** Returns a host's sort key, which is 0 for a follower. */
    public int rank(String host) {
        return Optional.ofNullable(handovers.get(host))
                .map(handover -> switch (handover) {
                    case TRANSFER -> 1;
                    case SWITCHOVER -> 2;
                })
                .orElse(0);
    }

    /**
     * Returns the tiers of a strategy, adjusted for switchovers. A {@code last} condition that selects a leader is
     * meant to save handovers, so hosts that need a switchover join that leader's tier. Other conditions are obeyed.
     *
     * @param tiers the hosts in order; those that match the condition form the second tier
     */
    public List<List<String>> tiers(List<List<String>> tiers) {
        if (tiers.size() < 2 || tiers.getLast().stream().noneMatch(handovers::containsKey)) {
            return tiers;
        }
        return List.of(
                tiers.getFirst().stream().filter(host -> !switchesOver(host)).toList(),
                Stream.concat(
                                tiers.getLast().stream(),
                                tiers.getFirst().stream().filter(this::switchesOver))
                        .toList());
    }

    private boolean switchesOver(String host) {
        return handovers.get(host) == Handover.SWITCHOVER;
    }
}
