package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.GuardVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Orders the output of concurrent hosts by their position in the batch, so that identical runs print identical logs.
 * The first host's lines are printed immediately, and the other hosts' lines are buffered until the task has finished
 * on all hosts. Once a guard makes the hosts take turns, their order matters, and nothing is buffered any more.
 */
final class BatchOrderedLines {
    /** The buffered lines of a batch's current task, by host position. */
    private static final class Held {
        private final List<String> hosts;
        private final TreeMap<Integer, List<String>> lines = new TreeMap<>();
        private int task = -1;

        Held(List<String> hosts) {
            this.hosts = hosts;
        }

        List<String> release() {
            List<String> all = lines.values().stream().flatMap(List::stream).toList();
            lines.clear();
            return all;
        }
    }

    private final SequencedMap<String, Held> byHost = new LinkedHashMap<>();

    /** Takes an event and its lines, and returns the lines that are now ready to print. */
    List<String> lines(Event event, List<String> newLines) {
        return switch (event) {
            case Event.BatchStarted batch -> {
                Held held = new Held(batch.hosts());
                batch.hosts().forEach(h -> byHost.put(h, held));
                yield newLines;
            }
            case Event.TaskStarted(var _, Place place, var _) -> concat(onTaskStarted(place), newLines);
            case Event.TaskEnded(var _, Place place, var _, var _, var _) -> buffer(place.host(), newLines);
            case Event.Message(var _, Place place, var _, var _) -> buffer(place.host(), newLines);
            case Event.GuardAsked asked
            when asked.verdict() instanceof GuardVerdict.Allowed allowed && allowed.exclusive() ->
                concat(stopBuffering(asked.place().host()), newLines);
            case Event.GuardAsked(var _, Place place, var _, var _) -> buffer(place.host(), newLines);
            case Event.BatchEnded batch -> {
                List<String> before = release(batch.hosts());
                batch.hosts().forEach(byHost::remove);
                yield concat(before, newLines);
            }
            case Event.TaskFailed failed ->
                concat(release(List.of(failed.place().host())), newLines);
            case Event.UndoStarted(var _, String host, int _) -> concat(release(List.of(host)), newLines);
            case Event.HostLost(var _, String host, var _) -> concat(release(List.of(host)), newLines);
            case Event.BackgroundEnded _, Event.RunEnded _ -> concat(release(List.copyOf(byHost.keySet())), newLines);
            default -> newLines;
        };
    }

    private List<String> stopBuffering(String host) {
        Held held = byHost.get(host);
        if (held == null) {
            return List.of();
        }
        held.hosts.forEach(byHost::remove);
        return held.release();
    }

    private List<String> onTaskStarted(Place place) {
        Held held = byHost.get(place.host());
        if (held == null || held.task == place.task()) {
            return List.of();
        }
        held.task = place.task();
        return held.release();
    }

    private List<String> buffer(String host, List<String> newLines) {
        Held held = byHost.get(host);
        int place = held == null ? 0 : held.hosts.indexOf(host);
        if (held == null || place <= 0) {
            return newLines;
        }
        held.lines.computeIfAbsent(place, _ -> new ArrayList<>()).addAll(newLines);
        return List.of();
    }

    private List<String> release(Collection<String> hosts) {
        List<String> all = new ArrayList<>();
        for (Map.Entry<String, Held> entry : byHost.entrySet()) {
            if (hosts.contains(entry.getKey())) {
                all.addAll(entry.getValue().release());
            }
        }
        return all;
    }

    private static List<String> concat(List<String> before, List<String> newLines) {
        if (before.isEmpty()) {
            return newLines;
        }
        List<String> all = new ArrayList<>(before);
        all.addAll(newLines);
        return all;
    }
}
