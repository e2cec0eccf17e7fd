package dev.rappel.engine.run;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The latest {@link Baseline} of each host in each play. Thread-safe. */
final class Baselines {
    private record Key(int play, String host) {}

    private final Map<Key, Baseline> baselines = new ConcurrentHashMap<>();

    Optional<Baseline> of(int play, String host) {
        return Optional.ofNullable(baselines.get(new Key(play, host)));
    }

    void put(int play, String host, Baseline baseline) {
        baselines.put(new Key(play, host), baseline);
    }
}
