package dev.rappel.engine.run.guard;

import dev.rappel.engine.plan.CommandTurns;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Orders the first turns of the hosts that run a task together. A host only waits for hosts that were started before it,
 * so a limit on forks cannot cause a deadlock. Thread-safe.
 */
final class CommandTurnOrder {
    private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

    private final List<CommandTurns> clusters;

    /** The hosts that have yet to take their first turn, in order. */
    private final SequencedSet<String> pending = new LinkedHashSet<>();

    CommandTurnOrder(List<CommandTurns> clusters) {
        this.clusters = clusters;
    }

    /** Begins a task. Returns the order in which its hosts must be started. */
    synchronized List<String> begin(List<String> hosts) {
        List<String> sorted =
                hosts.stream().sorted(CommandTurns.order(clusters)).toList();
        pending.clear();
        pending.addAll(sorted);
        return sorted;
    }

    /** Lets the hosts behind this one go ahead. */
    synchronized void pass(String host) {
        if (pending.remove(host)) {
            notifyAll();
        }
    }

    /** Waits until no host of the same cluster is ahead of this one. */
    synchronized void await(String host, Consumer<String> waitingFor) throws InterruptedException {
        Set<String> peers = clusters.stream()
                .filter(cluster -> cluster.hosts().contains(host))
                .flatMap(cluster -> cluster.hosts().stream())
                .collect(Collectors.toSet());
        String reported = "";
        while (pending.contains(host)) {
            Optional<String> ahead = pending.stream()
                    .takeWhile(other -> !other.equals(host))
                    .filter(peers::contains)
                    .findFirst();
            if (ahead.isEmpty()) {
                return;
            }
            wait(REPORT_DELAY.toMillis());
            if (pending.contains(ahead.get()) && !reported.equals(ahead.get())) {
                reported = ahead.get();
                waitingFor.accept(reported);
            }
        }
    }
}
