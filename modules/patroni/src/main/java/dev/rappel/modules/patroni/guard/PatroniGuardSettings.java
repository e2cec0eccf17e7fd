package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;

/**
 * The variables that the guard reads.
 *
 * @param minReplicas how many replicas must be able to take over while a member is down
 * @param spareTimeout how long to wait for those replicas
 */
record PatroniGuardSettings(
        @DefaultFromVariable("patroni_min_replicas") @DefaultValue("1")
        int minReplicas,

        @DefaultFromVariable("patroni_spare_timeout") @DefaultValue("1m")
        Duration spareTimeout) {
    PatroniGuardSettings {
        if (minReplicas < 0) {
            throw new IllegalArgumentException("patroni_min_replicas must not be negative");
        }
    }
}
