package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that a run made. Identical changes on several hosts are listed once. */
final class ChangesTable {
    record Change(String task, String subject, String text, List<Difference> difference) {}

    record Difference(List<Line> lines) {}

    /**
     * @param tone the CSS class
     */
    record Line(String tone, String text) {}

    /**
     * The changes that one task made on the same set of hosts.
     *
     * @param rolledBack the hosts on which the changes were rolled back
     */
    record Row(String task, String hosts, String time, List<Change> changes, List<String> rolledBack) {}

    /** When and where a change was made. */
    private record Occurrence(Place place, Instant at) {}

    private final SequencedMap<Change, List<Occurrence>> changes = new LinkedHashMap<>();
    private final Map<Place, List<Act>> planned = new HashMap<>();
    private final SequencedMap<Place, Event.ActStarted> unended = new LinkedHashMap<>();
    private final Set<Place> undoing = new HashSet<>();
    private final Set<Place> undone = new HashSet<>();
    private final List<String> hosts;

    /**
     * @param hosts all hosts, in display order
     */
    ChangesTable(List<String> hosts, List<Event> events) {
        this.hosts = List.copyOf(hosts);
        events.forEach(this::apply);
        unended.values().forEach(e -> addUnended(e, "started; no end was recorded"));
    }

    private void addUnended(Event.ActStarted e, String why) {
        String text = e.act().description() + " (" + why + ")";
        add(new Change(e.place().title(), e.act().subject(), text, List.of()), e.place(), e.at());
    }

    private void add(Change change, Place place, Instant at) {
        changes.computeIfAbsent(change, _ -> new ArrayList<>()).add(new Occurrence(place, at));
    }

    List<Row> rows(TimeAxis timeline) {
        SequencedMap<List<String>, List<Change>> together = new LinkedHashMap<>();
        changes.forEach((change, ended) -> together.computeIfAbsent(
                        List.of(change.task(), names(ended)), _ -> new ArrayList<>())
                .add(change));
        return together.values().stream().map(same -> row(same, timeline)).toList();
    }

    private void apply(Event event) {
        switch (event) {
            case Event.ChangeStarted e -> planned.put(e.place(), e.acts());
            case Event.ActStarted e when e.act().kind().changes() -> unended.put(e.place(), e);
            case Event.ActRefused e -> unended.remove(e.place());
            case Event.TaskFailed e ->
                Optional.ofNullable(unended.remove(e.place())).ifPresent(act -> addUnended(act, "failed"));
            case Event.ActEnded e
            when e.act().kind().changes() -> {
                unended.remove(e.place());
                add(change(e), e.place(), e.at());
            }
            case Event.SafeguardSettled e ->
                e.done().ifPresent(done -> add(new Change(e.place().title(), "", done, List.of()), e.place(), e.at()));
            case Event.UndoStepStarted e -> undoing.add(e.place());
            case Event.UndoEnded e
            when e.stuck().isEmpty() || e.restVerified() ->
                undoing.stream().filter(place -> place.host().equals(e.host())).forEach(undone::add);
            default -> {}
        }
    }

    private Change change(Event.ActEnded e) {
        List<Act> acts = e.remedy() ? List.of() : planned.getOrDefault(e.place(), List.of());
        // Only the ChangeStarted event carries the diff.
        Act act = e.number() < acts.size() ? acts.get(e.number()) : e.act();
        return e.outcome()
                .map(outcome -> new Change(e.place().title(), "", outcome, difference(act)))
                .orElseGet(() -> new Change(e.place().title(), act.subject(), act.description(), difference(act)));
    }

    /** Returns the diff of a change as a single-element list, or an empty list if there is no diff. */
    private static List<Difference> difference(Act act) {
        List<Line> lines = Stream.concat(
                        DiffText.lines(act, new KnownSecrets()).stream(), DiffText.omission(act).stream())
                .map(line -> new Line(tone(line), line))
                .toList();
        return lines.isEmpty() ? List.of() : List.of(new Difference(lines));
    }

    private static String tone(String line) {
        return line.startsWith("+") ? "good" : line.startsWith("-") ? "bad" : "";
    }

    private Row row(List<Change> same, TimeAxis timeline) {
        List<Occurrence> ended = same.stream()
                .flatMap(change -> changes.getOrDefault(change, List.of()).stream())
                .sorted(Comparator.comparing(Occurrence::at))
                .toList();
        String first = timeline.clock(ended.getFirst().at());
        String last = timeline.clock(ended.getLast().at());
        String back =
                names(ended.stream().filter(e -> undone.contains(e.place())).toList());
        return new Row(
                same.getFirst().task(),
                names(ended),
                first.equals(last) ? first : first + " – " + last,
                same,
                back.isEmpty() ? List.of() : List.of(back));
    }

    private String names(List<Occurrence> ended) {
        Set<String> theirs = ended.stream().map(e -> e.place().host()).collect(Collectors.toSet());
        return HostNameRanges.brief(hosts.stream().filter(theirs::contains).toList());
    }
}
