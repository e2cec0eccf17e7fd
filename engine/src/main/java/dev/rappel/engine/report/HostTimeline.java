package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.report.TimeAxis.Bar;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The timeline of one host. A service counts as interrupted until the operation that disrupts it finishes or is
 * rolled back.
 */
final class HostTimeline {
    /** An ongoing interruption. */
    private record Interruption(Instant since, String act) {}

    private final TimeAxis axis;
    private final List<Bar> tasks = new ArrayList<>();
    private final List<Bar> overlays = new ArrayList<>();
    private final Map<Place, String> interrupting = new HashMap<>();
    private Optional<Interruption> down = Optional.empty();
    private Duration interrupted = Duration.ZERO;
    private Instant undoing;

    HostTimeline(TimeAxis axis) {
        this.axis = axis;
        this.undoing = axis.start();
    }

    void ended(Event.TaskEnded e) {
        tasks.add(axis.bar("task", e.at().minus(e.took()), e.at(), e.place().title()));
    }

    void stopped(Instant at, Place place, String act) {
        interrupting.put(place, act);
        down = down.or(() -> Optional.of(new Interruption(at, act)));
    }

    void refused() {
        down = Optional.empty();
    }

    void back(Instant at) {
        down.ifPresent(d -> {
            overlays.add(axis.bar("stop", d.since(), at, d.act()));
            interrupted = interrupted.plus(Duration.between(d.since(), at));
        });
        down = Optional.empty();
    }

    void undoing(Instant at) {
        undoing = at;
    }

    /** Records a rollback step. Rolling back a disruptive operation interrupts the service again. */
    void undo(Event.UndoStepStarted e) {
        if (interrupting.containsKey(e.place())) {
            stopped(e.at(), e.place(), interrupting.get(e.place()));
        }
    }

    void undone(Event.UndoEnded e) {
        if (e.stuck().isEmpty()) {
            back(e.at());
        }
        overlays.add(axis.bar("undo", undoing, e.at(), "rollback"));
    }

    /** Returns the host's timeline row. An ongoing interruption extends to the end of the time axis. */
    TimeAxis.Row row() {
        String note = down.map(d -> "interrupted since " + axis.clock(d.since()))
                .orElse(interrupted.isZero() ? "" : "interrupted for " + OutputSanitizer.time(interrupted));
        back(axis.end());
        // Later bars are drawn on top.
        return new TimeAxis.Row(
                note, Stream.concat(tasks.stream(), overlays.stream()).toList());
    }
}
