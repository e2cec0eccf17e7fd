package dev.rappel.engine.fleet;

import java.time.Duration;
import java.util.List;

/**
 * How fast a change spreads over a fleet.
 *
 * @param parallel how many clusters one process works on at once
 * @param maxFailed how many clusters may fail after the first wave without stopping the fleet
 * @param soak the time between the end of a wave and its health check
 */
public record RolloutPolicy(WaveSizes waves, int parallel, int maxFailed, Duration soak) {
    public static final RolloutPolicy DEFAULT =
            new RolloutPolicy(new WaveSizes(List.of("1", "100%")), 10, 0, Duration.ZERO);
}
