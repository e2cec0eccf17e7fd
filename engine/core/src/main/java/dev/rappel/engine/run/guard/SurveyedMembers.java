package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostSurvey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Remembers what the surveys before commands have found. A kill loses nothing that the ledger needs: a resumed run
 * surveys again. Thread-safe.
 */
final class SurveyedMembers {
    private record HostInPlay(String host, int play) {}

    /** For each host without a member, how many services the run had started on it when that was found. */
    private final Map<HostInPlay, Long> withoutMember = new HashMap<>();

    private final Map<TaskIndex, SequencedMap<String, List<AffectedMember>>> serving = new HashMap<>();

    /** @param starts how many services the run has started on the host so far */
    synchronized void record(Place place, String host, long starts, HostSurvey survey) {
        if (survey.isEmpty()) {
            withoutMember.put(new HostInPlay(host, place.play()), starts);
        } else if (!survey.serving().isEmpty()) {
            servingIn(place).put(host, survey.serving());
        }
    }

    /** Whether the host had no member earlier in this play, and no service has been started on it since. */
    synchronized boolean hasNoMember(Place place, String host, long starts) {
        return Objects.equals(withoutMember.get(new HostInPlay(host, place.play())), starts);
    }

    /** Returns the members that any host has found serving in this task. */
    synchronized List<AffectedMember> seenServing(Place place) {
        return servingIn(place).values().stream().flatMap(List::stream).toList();
    }

    private SequencedMap<String, List<AffectedMember>> servingIn(Place place) {
        return serving.computeIfAbsent(place.taskIndex(), _ -> new LinkedHashMap<>());
    }
}
