package dev.rappel.modules.patroni.cluster;

import dev.rappel.modules.patroni.host.Postmaster;
import java.util.ArrayList;
import java.util.List;

/**
 * A pending change to a parameter that must be at least as high on a replica as on its primary. Replicas must restart
 * first if it is raised, and last if it is lowered.
 */
public record LimitChange(String name, long running, long wanted) {
    /** A parameter with Patroni's default, which also replaces a value below the minimum. */
    private record Limit(String name, long fallback, long minimum) {}

    private static final List<Limit> LIMITS = List.of(
            new Limit("max_connections", 100, 25),
            new Limit("max_prepared_transactions", 0, 0),
            new Limit("max_locks_per_transaction", 64, 32),
            new Limit("max_wal_senders", 10, 3),
            new Limit("max_worker_processes", 8, 2));

    /** Compares a running server with the cluster's configuration. */
    public static List<LimitChange> of(Postmaster postmaster, DynamicConfig config) {
        List<LimitChange> changes = new ArrayList<>();
        for (Limit limit : LIMITS) {
            long configured =
                    config.json().at("/postgresql/parameters/" + limit.name()).asLong(-1);
            long wanted = configured < limit.minimum() ? limit.fallback() : configured;
            postmaster
                    .parameter(limit.name())
                    .filter(running -> running != wanted)
                    .ifPresent(running -> changes.add(new LimitChange(limit.name(), running, wanted)));
        }
        return changes;
    }

    public boolean isLowered() {
        return wanted < running;
    }

    public boolean isRaised() {
        return wanted > running;
    }

    @Override
    public String toString() {
        return name + " " + running + " → " + wanted;
    }
}
