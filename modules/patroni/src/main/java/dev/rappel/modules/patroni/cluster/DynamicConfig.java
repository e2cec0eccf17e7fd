package dev.rappel.modules.patroni.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** The cluster's configuration, from {@code GET /config}, with Patroni's defaults. */
public record DynamicConfig(JsonNode json) {
    private static final long DEFAULT_MAXIMUM_LAG = 1 << 20;

    /** The number of synchronous standbys that the primary wants; 0 for asynchronous replication. */
    public int synchronousCount() {
        return isOn("synchronous_mode") && !isStandbyCluster()
                ? Math.max(1, json.path("synchronous_node_count").asInt(1))
                : 0;
    }

    /** Whether writes block while there is no synchronous standby. */
    public boolean isStrict() {
        return synchronousCount() > 0 && isOn("synchronous_mode_strict");
    }

    /** Whether the leader itself replicates from another cluster. */
    public boolean isStandbyCluster() {
        return Stream.of("host", "port", "restore_command").anyMatch(json.path("standby_cluster")::hasNonNull);
    }

    /** The lag in bytes beyond which a replica is not promoted. */
    long maximumLag() {
        long lag = json.path("maximum_lag_on_failover").asLong(DEFAULT_MAXIMUM_LAG);
        return lag > 0 ? lag : DEFAULT_MAXIMUM_LAG;
    }

    private boolean isOn(String setting) {
        return json.path(setting).asText().matches("(?i)true|on|yes|1|quorum");
    }
}
