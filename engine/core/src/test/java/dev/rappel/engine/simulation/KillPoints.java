package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Enumerates the states in which a kill can leave a trace's latest run. */
final class KillPoints {
    /**
     * A state after a kill.
     *
     * @param count how many kill points lead to it; they have the same ledger and the same hosts
     */
    record KillPoint(Trace trace, int count) {}

    private KillPoints() {}

    static List<KillPoint> of(Trace trace, RandomGenerator random) {
        return Lists.concat(sequential(trace), concurrent(trace, random));
    }

    /** Returns the states after each journal line and each step. */
    private static List<KillPoint> sequential(Trace trace) {
        List<KillPoint> points = new ArrayList<>();
        Function<Event, Object> resumeInput = EngineAdapter.resumeInput();
        Object known = List.of();
        for (int length = trace.size() - trace.lastRun().size() + 1; length < trace.size(); length++) {
            boolean isNewState;
            switch (trace.entries().get(length - 1)) {
                case Trace.Logged(Event event) -> {
                    Object before = known;
                    known = resumeInput.apply(event);
                    isNewState = !known.equals(before);
                }
                case Operation operation -> isNewState = operation.changesState();
            }
            // The longest of equivalent traces is tried, because the invariants demand the most of it.
            points.add(new KillPoint(
                    trace.prefix(length), isNewState ? 1 : points.removeLast().count() + 1));
        }
        return points;
    }

    /**
     * Returns states in which several hosts are in the middle of a task. The engine has run the hosts of a batch one
     * after the other, but their work on a task that interrupts nothing is independent: any combination of prefixes
     * could have occurred with more forks. One combination is chosen for each such task.
     */
    private static List<KillPoint> concurrent(Trace trace, RandomGenerator random) {
        List<KillPoint> points = new ArrayList<>();
        List<Segment> segments = segments(trace);
        for (int first = 0, next; first < segments.size(); first = next) {
            next = first + 1;
            while (next < segments.size() && segments.get(next).runsAlongside(segments.get(next - 1))) {
                next++;
            }
            if (next - first > 1) {
                Trace killed = trace.prefix(segments.get(first).start());
                for (Segment segment : segments.subList(first, next)) {
                    int end = random.nextInt(segment.start(), segment.end() + 1);
                    killed = killed.followedBy(trace.entries().subList(segment.start(), end));
                }
                points.add(new KillPoint(killed, 1));
            }
        }
        return points;
    }

    /** The entries of one task on one host; {@code end} is exclusive. */
    private record Segment(Place place, int start, int end) {
        boolean runsAlongside(Segment previous) {
            return previous.end == start && previous.place.task() == place.task();
        }
    }

    /** Returns the segments in which no member is started or stopped or rewrites a file, and no command takes a turn. */
    private static List<Segment> segments(Trace trace) {
        List<Segment> segments = new ArrayList<>();
        int runStart = trace.size() - trace.lastRun().size();
        for (int i = runStart; i < trace.size(); i++) {
            Optional<Place> place = trace.entries().get(i) instanceof Trace.Logged(Event event)
                            && !(event instanceof Event.UndoStepStarted)
                    ? Trace.placeOf(event)
                    : Optional.empty();
            if (place.isEmpty()) {
                continue;
            }
            Place current = place.get();
            boolean continues = !segments.isEmpty()
                    && segments.getLast().place().host().equals(current.host())
                    && segments.getLast().place().task() == current.task()
                    && segments.getLast().place().play() == current.play();
            segments.add(new Segment(current, continues ? segments.removeLast().start() : i, i + 1));
        }
        segments.removeIf(segment -> !isIndependent(
                trace.entries().subList(segment.start(), segment.end()),
                trace.takesTurns(segment.place().play()),
                trace.initial().rewritesConfig()));
        return segments;
    }

    private static boolean isIndependent(List<Trace.Entry> entries, boolean takesTurns, boolean rewritesConfig) {
        return entries.stream().anyMatch(Operation.class::isInstance)
                && entries.stream()
                        .noneMatch(entry -> entry instanceof Operation operation
                                && (operation.kind().isStart()
                                        || operation.kind().isUndo()
                                        || operation.kind().isExternal()
                                        || (takesTurns && operation.kind() == Operation.Kind.COMMAND)
                                        || (rewritesConfig && operation.kind() == Operation.Kind.TRANSFER_LEADERSHIP)
                                        || operation.kind() == Operation.Kind.STOP));
    }
}
