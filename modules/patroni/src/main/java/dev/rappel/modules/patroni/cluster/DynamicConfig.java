package dev.rappel.modules.patroni.cluster;

import tools.jackson.databind.JsonNode;

/** The cluster's configuration, from {@code GET /config}, with Patroni's defaults. */
public record DynamicConfig(JsonNode json) {
    private static final long DEFAULT_MAXIMUM_LAG = 1 << 20;

    /** The number of standbys that {@code synchronous_mode} asks for; 0 if it is off. */
    int synchronousCount() {
        return isOn("synchronous_mode")
                ? Math.max(1, json.path("synchronous_node_count").asInt(1))
                : 0;
    }

    /** Whether synchronous mode, where it applies, blocks writes while there is no synchronous standby. */
    public boolean isStrict() {
        return isOn("synchronous_mode_strict");
    }

    /** Whether a primary that loses etcd stays in office while all members answer it. */
    public boolean isFailsafe() {
        return isOn("failsafe_mode");
    }

    /** The lag in bytes beyond which a replica is not promoted. */
    long maximumLag() {
        long lag = json.path("maximum_lag_on_failover").asLong(DEFAULT_MAXIMUM_LAG);
        return lag > 0 ? lag : DEFAULT_MAXIMUM_LAG;
    }

    private boolean isOn(String setting) {
        return json.path(setting).asString("").matches("(?i)true|on|yes|1|quorum");
    }
}
