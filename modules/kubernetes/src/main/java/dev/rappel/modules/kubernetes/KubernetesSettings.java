package dev.rappel.modules.kubernetes;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import java.time.Duration;
import java.util.Optional;

/**
 * The variables that the guard reads.
 *
 * @param readyTimeout how long to wait for an API server to become ready
 * @param podTimeout how long to wait for the process of a static pod whose manifest has changed
 * @param minReady how many other API servers must be ready; empty for all of them
 */
record KubernetesSettings(
        @DefaultFromVariable("kubernetes_ready_timeout") @DefaultValue("5m")
        Duration readyTimeout,

        @DefaultFromVariable("kubernetes_pod_timeout") @DefaultValue("1m")
        Duration podTimeout,

        @DefaultFromVariable("kubernetes_min_ready") Optional<Long> minReady) {
    KubernetesSettings {
        if (minReady.orElse(0L) < 0) {
            throw new IllegalArgumentException("`kubernetes_min_ready` must not be negative");
        }
    }
}
