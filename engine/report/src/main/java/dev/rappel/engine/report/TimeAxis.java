package dev.rappel.engine.report;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Invocation;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Maps the events of a run to positions on a time axis, expressed as percentages of the axis length. */
record TimeAxis(Instant start, Instant end, ZoneId zone) {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final int TICKS = 4;

    /**
     * The timeline of a host.
     *
     * @param note how long the host's service was interrupted and its checks waited; empty if neither happened
     */
    record Row(String note, List<Bar> bars) {}

    /**
     * @param kind the CSS class
     */
    record Bar(String kind, String left, String width, String title) {}

    String clock(Instant at) {
        return CLOCK.format(at.atZone(zone));
    }

    /** Returns the axis labels, including both ends. */
    List<String> ticks() {
        Duration part = Duration.between(start, end).dividedBy(TICKS - 1);
        return IntStream.range(0, TICKS)
                .mapToObj(i -> clock(start.plus(part.multipliedBy(i))))
                .toList();
    }

    double percent(Instant at) {
        double all = Math.max(1, Duration.between(start, end).toMillis());
        return Math.clamp(Duration.between(start, at).toMillis() / all * 100, 0, 100);
    }

    Bar bar(String kind, Instant from, Instant to, String title) {
        double left = percent(from);
        return new Bar(
                kind,
                decimal(left),
                decimal(percent(to) - left),
                "%s, %s, %s".formatted(title, clock(from), OutputSanitizer.time(Duration.between(from, to))));
    }

    static String decimal(double number) {
        return String.format(Locale.ROOT, "%.2f", number);
    }

    /** Returns the tasks, interruptions and rollbacks of each host on which a task ran. */
    Map<String, Row> rows(List<Event> events) {
        Map<String, HostTimeline> all = new HashMap<>();
        Instant previous = start;
        for (Event event : events) {
            Instant before = previous;
            previous = event.at();
            switch (event) {
                case Event.RunStarted _ -> all.values().forEach(timeline -> timeline.unwatchedSince(before));
                case Event.RunEnded e ->
                    e.state().services().stream()
                            .filter(service -> all.containsKey(service.host()))
                            .collect(Collectors.toMap(
                                    EndState.Service::host,
                                    service -> service.condition().isUp(),
                                    Boolean::logicalAnd))
                            .forEach((host, up) -> of(all, host).observed(e.at(), up));
                case Event.ServicesRestored e -> of(all, e.host()).back(e.at());
                case Event.TaskStarted e
                when isCheck(e) -> of(all, e.place().host()).checkStarted(e.place());
                case Event.Progress e
                when all.containsKey(e.place().host()) ->
                    of(all, e.place().host()).progressed(e.place());
                case Event.TaskEnded e
                when e.end() != Event.TaskEnd.SKIPPED ->
                    of(all, e.place().host()).ended(e);
                case Event.ActStarted e
                when e.act().disrupts() -> of(all, e.place().host()).started(e);
                case Event.ActStarted e
                when e.act().startsService() -> of(all, e.place().host()).starting();
                case Event.ActRefused e -> of(all, e.place().host()).refused();
                case Event.ActEnded e -> of(all, e.place().host()).ended(e);
                case Event.MemberReturned e -> all.values().forEach(timeline -> timeline.returned(e));
                case Event.UndoStarted e -> of(all, e.host()).undoing(e.at());
                case Event.UndoStepStarted e -> of(all, e.place().host()).undo(e);
                case Event.UndoEnded e -> of(all, e.host()).undone(e);
                default -> {}
            }
        }
        Map<String, Row> rows = new HashMap<>();
        all.forEach((host, timeline) -> rows.put(host, timeline.row()));
        return rows;
    }

    /** A task with {@code until} may also change the host, as a download that is retried does. That says nothing of a service. */
    private static boolean isCheck(Event.TaskStarted started) {
        return started.invocation()
                .filter(call -> call.has(Invocation.Trait.PROBE)
                        && (call.has(Invocation.Trait.READ_ONLY) || call.has(Invocation.Trait.NEVER_REPORTS_CHANGE)))
                .isPresent();
    }

    private HostTimeline of(Map<String, HostTimeline> all, String host) {
        return all.computeIfAbsent(host, _ -> new HostTimeline(this));
    }
}
