package dev.rappel.engine.fleet;

import java.time.Duration;
import java.util.List;

/** Ignores the progress of a rollout. */
class SilentListener implements Rollout.Listener {
    @Override
    public void waveStarted(int wave, List<ClusterRecord> clusters) {}

    @Override
    public void updated(ClusterRecord cluster) {}

    @Override
    public void soaking(int wave, Duration duration) {}

    @Override
    public void waitingForFirstWave(List<ClusterRecord> clusters, Duration timeout) {}
}
