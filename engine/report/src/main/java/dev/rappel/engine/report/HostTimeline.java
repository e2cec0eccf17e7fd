package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Interruption.Member;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.report.TimeAxis.Bar;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The timeline of one host. A member counts as interrupted until a guard has seen it serve. Any other service does
 * until it has been restarted, started or rolled back. A deliberate outage lasts until its task has succeeded.
 * A service may run and still not serve, so the checks that wait or fail are marked too.
 */
final class HostTimeline {
    private static final Duration MIN_WAIT = Duration.ofSeconds(1);

    /** An ongoing interruption. */
    private record Interruption(Instant since, String act) {}

    private final TimeAxis axis;
    private final List<Bar> tasks = new ArrayList<>();
    private final List<Bar> overlays = new ArrayList<>();
    private final Map<Place, String> interrupting = new HashMap<>();
    /** The members that no guard has seen serve since they were interrupted. */
    private final Set<Member> members = new HashSet<>();

    /** The unguarded units that an act has stopped until a later one starts them. */
    private final Set<String> stopped = new HashSet<>();

    /** The titles of the tasks whose outage is not over. A resumed run may number them differently. */
    private final Set<String> outages = new HashSet<>();

    /** The running tasks that check a service. */
    private final Set<Place> checks = new HashSet<>();

    /** Those of them that have had to wait or to retry. */
    private final Set<Place> waitingChecks = new HashSet<>();

    private Duration waiting = Duration.ZERO;
    private Optional<Interruption> down = Optional.empty();
    private Duration interrupted = Duration.ZERO;
    private Instant undoing;

    /** The end of the run that last saw the ongoing interruption, until a later run finds that it has lasted. */
    private Optional<Instant> unwatchedSince = Optional.empty();

    /** Whether an interruption has ended between two runs, at an unknown time. */
    private boolean endedUnwatched;

    private boolean leftStopped;

    HostTimeline(TimeAxis axis) {
        this.axis = axis;
        this.undoing = axis.start();
    }

    void checkStarted(Place place) {
        checks.add(place);
        waitingChecks.remove(place); // left by a run that was killed
    }

    /** A check reports progress when it waits or retries, but also for work such as a comparison of data. */
    void progressed(Place place) {
        if (checks.contains(place)) {
            waitingChecks.add(place);
        }
    }

    void ended(Event.TaskEnded e) {
        boolean waited = waitingChecks.remove(e.place()) && e.took().compareTo(MIN_WAIT) >= 0;
        if (checks.remove(e.place()) && (waited || e.end() == Event.TaskEnd.FAILED)) {
            overlays.add(
                    axis.bar("check", e.at().minus(e.took()), e.at(), e.place().title() + ": waiting"));
            waiting = waiting.plus(e.took());
        }
        tasks.add(axis.bar("task", e.at().minus(e.took()), e.at(), e.place().title()));
        if (e.end() != Event.TaskEnd.FAILED && outages.remove(e.place().title())) {
            settle(e.at());
        }
    }

    void unwatchedSince(Instant at) {
        unwatchedSince = unwatchedSince.or(() -> down.map(_ -> at));
    }

    /** Takes note of whether all services of the host were up at the end of a run. */
    void observed(Instant at, boolean up) {
        if (up) {
            back(at);
        } else {
            unwatchedSince = Optional.empty();
        }
    }

    /** A service that has to be started was down until now. */
    void starting() {
        unwatchedSince = Optional.empty();
        leftStopped = false;
    }

    void started(Event.ActStarted e) {
        if (unwatchedSince.isPresent()
                && (members.isEmpty() || !e.interruptions().isEmpty())) {
            back(e.at()); // It is interrupted again, so it had come back.
        }
        unwatchedSince = Optional.empty();
        e.interruptions().stream()
                .filter(interruption -> !interruption.undeclared())
                .forEach(interruption -> members.add(interruption.member()));
        if (e.interruptions().isEmpty() && stops(e.act())) {
            stopped.addAll(units(e.act()));
        }
        if (e.act().causesOutage()) {
            outages.add(e.place().title());
        }
        leftStopped = stops(e.act());
        interrupt(e.at(), e.place(), e.act().line());
    }

    void ended(Event.ActEnded e) {
        if (!stops(e.act())) {
            stopped.removeAll(units(e.act()));
        }
        settle(e.at());
    }

    private static boolean stops(Act act) {
        return act.effects(Disruption.class).anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING);
    }

    private static List<String> units(Act act) {
        return Subjects.units(act).stream()
                .map(unit -> unit.replaceFirst("\\.service$", ""))
                .toList();
    }

    void returned(Event.MemberReturned e) {
        if (members.removeIf(e.member()::isSame)) {
            settle(e.at());
        }
    }

    private void settle(Instant at) {
        if (members.isEmpty() && stopped.isEmpty() && outages.isEmpty()) {
            back(at);
        }
    }

    private void interrupt(Instant at, Place place, String act) {
        interrupting.put(place, act);
        down = down.or(() -> Optional.of(new Interruption(at, act)));
    }

    void refused() {
        unwatchedSince = Optional.empty();
        down = Optional.empty();
        members.clear();
        stopped.clear();
        outages.clear();
    }

    void back(Instant seen) {
        Instant at = unwatchedSince.orElse(seen);
        endedUnwatched |= unwatchedSince.isPresent();
        down.ifPresent(d -> {
            overlays.add(axis.bar("stop", d.since(), at, d.act()));
            interrupted = interrupted.plus(Duration.between(d.since(), at));
        });
        refused();
    }

    void undoing(Instant at) {
        undoing = at;
    }

    /** Records a rollback step. Rolling back a disruptive operation interrupts the service again. */
    void undo(Event.UndoStepStarted e) {
        if (interrupting.containsKey(e.place())) {
            if (unwatchedSince.isPresent() && !leftStopped) {
                back(e.at());
            }
            unwatchedSince = Optional.empty();
            interrupt(e.at(), e.place(), interrupting.get(e.place()));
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
        if (unwatchedSince.isPresent()) {
            back(axis.end());
        }
        String note = down.map(d -> "interrupted since " + axis.clock(d.since()))
                .orElse(
                        interrupted.isZero()
                                ? ""
                                : "interrupted for " + OutputSanitizer.time(interrupted) + " including the checks");
        if (endedUnwatched) {
            note += (note.isEmpty() ? "interrupted" : ", and") + " for an unknown time while no run was watching";
        }
        if (!waiting.isZero()) {
            note += (note.isEmpty() ? "" : ", ") + "checks waiting for " + OutputSanitizer.time(waiting);
        }
        back(axis.end());
        // Later bars are drawn on top.
        return new TimeAxis.Row(
                note, Stream.concat(tasks.stream(), overlays.stream()).toList());
    }
}
