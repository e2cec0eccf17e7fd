package dev.rappel.e2e.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A moment at which the sweep interrupts a run. It names no host, because the order of hosts
 * follows the leader: the first and the last occurrence of an event stand for the first and the
 * last host.
 *
 * @param key identifies the event and its act within the playbook
 * @param occurrence counted from 1
 */
record SweepPoint(String key, int occurrence, String title) implements SweepMoment {
    /** The distinct points of a run, in the order in which they first occur. */
    static List<SweepPoint> of(List<JsonNode> events) {
        Map<String, List<JsonNode>> byKey =
                events.stream()
                        .filter(SweepPoint::isPoint)
                        .collect(
                                Collectors.groupingBy(
                                        SweepPoint::key, LinkedHashMap::new, Collectors.toList()));
        List<SweepPoint> points = new ArrayList<>();
        byKey.forEach((key, same) ->
                IntStream.of(1, same.size())
                        .distinct()
                        .forEach(occurrence ->
                                points.add(
                                        new SweepPoint(
                                                key,
                                                occurrence,
                                                same.getFirst().path("title").asText()))));
        return points;
    }

    static boolean isPoint(JsonNode event) {
        return FaultMoment.is(event, "act_started") || FaultMoment.is(event, "act_ended");
    }

    static String key(JsonNode event) {
        return "%s %d.%d.%d.%d%s"
                .formatted(
                        event.path("event").asText(),
                        event.path("play").asInt(),
                        event.path("task").asInt(),
                        event.path("turn").asInt(),
                        event.path("number").asInt(),
                        event.path("remedy").asBoolean() ? " remedy" : "");
    }

    @Override
    public Optional<JsonNode> await(FaultedRun run) throws InterruptedException {
        return run.await(event -> key(event).equals(key), occurrence);
    }

    @Override
    public String toString() {
        return "%s #%d (%s)".formatted(key, occurrence, title);
    }
}
