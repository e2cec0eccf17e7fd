package dev.rappel.engine.run;

import dev.rappel.engine.module.Handover;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Cuts the hosts of a partition into batches, one at a time, because their order may change during the roll. */
final class PartitionBatches {

    /**
     * @param isPinned whether the killed run had the same batch
     * @param following the hosts that are likely to be next
     * @param recent the hosts to check for crashes after it
     */
    record Batch(List<String> hosts, boolean isFirst, boolean isPinned, List<String> following, List<String> recent) {}

    private final HostOrder rules;
    private final int total;
    private final List<String> remaining;
    private final List<String> done = new ArrayList<>();
    private int number;

    /** @param leaders those of the plan. They start at the end, so that they need not be asked before every batch */
    PartitionBatches(HostOrder rules, List<String> hosts, Map<String, Handover> leaders) {
        this.rules = rules;
        this.total = hosts.size();
        this.remaining =
                new ArrayList<>(rules.with(Set.of(), leaders).sort(new StrategyHostSorter.Decided(hosts, List.of())));
    }

    List<String> remaining() {
        return List.copyOf(remaining);
    }

    int nextSize() {
        return rules.batchSize(number, total, remaining.size());
    }

    /**
     * @param order the remaining hosts, as they are sorted now
     * @param limit shortens a new batch to what the run's pace allows
     */
    Batch take(List<String> order, UnaryOperator<List<String>> limit) {
        boolean isPinned = number < rules.resumed().size();
        List<String> full = order.subList(0, nextSize());
        List<String> hosts = List.copyOf(isPinned ? full : limit.apply(full));
        remaining.removeAll(Set.copyOf(hosts));
        done.addAll(hosts);
        number++;
        List<String> following = order.subList(hosts.size(), hosts.size() + nextSize());
        return new Batch(hosts, number == 1, isPinned, following, recent(hosts.size()));
    }

    /** A resumed run first gets to where the killed one was, and then checks the same hosts. */
    private List<String> recent(int batchSize) {
        if (remaining.isEmpty() || number < rules.resumed().size()) {
            return List.of();
        }
        int count = Math.min(done.size(), Math.max(batchSize, PlayRunner.RECENT_HOSTS));
        return List.copyOf(done.subList(done.size() - count, done.size()));
    }
}
