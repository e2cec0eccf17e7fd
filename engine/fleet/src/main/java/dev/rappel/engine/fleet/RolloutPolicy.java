package dev.rappel.engine.fleet;

import java.time.Duration;
import java.util.List;

/**
 * How fast a change spreads over a fleet.
 *
 * @param parallel how many clusters one process works on at once
 * @param maxFailed how many clusters may fail after the first wave without stopping the fleet
 * @param soak the time between the end of a wave and its health check
 * @param skipsCanarySoak whether the operator has asked for no soak at all
 */
public record RolloutPolicy(WaveSizes waves, int parallel, int maxFailed, Duration soak, boolean skipsCanarySoak) {
    /** Long enough to see a service crash right after its start. */
    public static final Duration CANARY_SOAK = Duration.ofSeconds(15);

    public static final RolloutPolicy DEFAULT =
            new RolloutPolicy(new WaveSizes(List.of("1", "100%")), 10, 0, Duration.ZERO);

    public RolloutPolicy(WaveSizes waves, int parallel, int maxFailed, Duration soak) {
        this(waves, parallel, maxFailed, soak, false);
    }

    /** Whether the first wave soaks although no soak was set. */
    public boolean soaksOnlyCanary() {
        return soak.isZero() && !skipsCanarySoak;
    }

    /** Returns how long a wave soaks. Without a service, the default soak would have nothing to watch. */
    Duration soakOf(int wave, List<ClusterRecord> changed) {
        boolean hasServices =
                changed.stream().anyMatch(cluster -> !cluster.services().isEmpty());
        return wave == 1 && hasServices && soaksOnlyCanary() ? CANARY_SOAK : soak;
    }
}
