package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What a run has seen on each host, apart from its own changes, that bears on approval. Thread-safe. */
final class ApprovalState {
    private record PlayOnHost(int play, String host) {}

    private final Map<PlayOnHost, Baseline> baselines = new ConcurrentHashMap<>();
    private final Map<String, Event.TaskPlace> failures = new ConcurrentHashMap<>();

    /** Returns the latest baseline of a host in a play. */
    Optional<Baseline> baseline(int play, String host) {
        return Optional.ofNullable(baselines.get(new PlayOnHost(play, host)));
    }

    void recordBaseline(int play, String host, Baseline baseline) {
        baselines.put(new PlayOnHost(play, host), baseline);
    }

    /** Returns the host's latest failed task. The tasks that run after it find a state that no plan has predicted. */
    Optional<Event.TaskPlace> lastFailure(String host) {
        return Optional.ofNullable(failures.get(host));
    }

    /** Records a failure, unless it was the refusal of a change: that must not approve the change for another task. */
    void recordFailure(Event.TaskPlace place, Failure failure) {
        if (!failure.is(ApprovalRefusal.Reason.NOT_IN_PLAN)) {
            failures.put(place.host(), place);
        }
    }
}
