package dev.rappel.engine.undo;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.module.UndoInspection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The states of one machine's subjects: before the changes that are to be reverted, after them, and now. The first two
 * come from the ledger, and are unknown if an older version or a kill has left no record.
 */
final class MachineStates {
    private final List<Entry> changes;
    private final List<Entry> staying;
    private final List<HostRecord> records;
    private final Optional<HostRecord> initial;
    private final Map<Moment, States> recorded = new EnumMap<>(Moment.class);
    private final States now = new States();
    private final Map<Long, List<ScriptResult>> inspections = new HashMap<>();

    /**
     * @param changes those on this machine, reversible or not, oldest first
     * @param staying the host's other changes, which rule out a record from before them
     */
    MachineStates(List<Entry> changes, List<Entry> staying, List<HostRecord> all) {
        this.changes = changes;
        this.staying = staying;
        this.records = all.stream().filter(taken -> taken.on().equals(on())).toList();
        this.initial = records.reversed().stream()
                .filter(taken -> taken.moment() == Moment.BEFORE
                        && taken.nextEntry() <= changes.getFirst().id())
                .findFirst()
                .filter(taken -> staying.stream()
                        .noneMatch(entry -> entry.on().equals(on()) && entry.id() >= taken.nextEntry()));
        Map<String, Long> lastChange = new HashMap<>();
        for (Entry change : changes) {
            SubjectQuery.subjects(change).forEach(subject -> lastChange.put(States.key(subject), change.id()));
            lastChange.put(States.Aspect.FAILED_UNITS.key(), change.id());
        }
        for (HostRecord taken : records) {
            if (taken.moment() != Moment.BEFORE || initial.equals(Optional.of(taken))) {
                // What a play has left says nothing about a subject that a later, killed play has changed again.
                taken.states().stream()
                        .filter(state -> taken.moment() != Moment.AFTER
                                || lastChange.getOrDefault(state.subject(), -1L) < taken.nextEntry())
                        .forEach(at(taken.moment())::put);
            }
        }
    }

    /** Returns a copy without the present state. */
    MachineStates unobserved() {
        return new MachineStates(changes, staying, records);
    }

    String on() {
        return changes.getFirst().on();
    }

    List<Entry> changes() {
        return changes;
    }

    /** Returns a change whose user is the most likely to be allowed to manage units and to see all processes. */
    Entry privilegedChange() {
        return changes.stream()
                .filter(change -> change.invocation().user().equals(RunAs.of("root")))
                .findFirst()
                .orElse(changes.getFirst());
    }

    Optional<HostRecord> initial() {
        return initial;
    }

    List<HostRecord> records() {
        return records;
    }

    List<HostRecord> records(Moment moment) {
        return records.stream().filter(taken -> taken.moment() == moment).toList();
    }

    /** Whether an earlier attempt has begun to revert the changes, which explains a difference from their result. */
    boolean isReverting() {
        return changes.stream().anyMatch(Entry::isReverting);
    }

    States at(Moment moment) {
        return recorded.computeIfAbsent(moment, _ -> new States());
    }

    States now() {
        return now;
    }

    List<ScriptResult> inspections(Entry change) {
        return inspections.getOrDefault(change.id(), List.of());
    }

    List<UndoInspection.Finding> findings(Entry change) {
        return inspections(change).stream()
                .flatMap(reply -> UndoInspection.findings(reply).stream())
                .toList();
    }

    List<UndoForecast> forecasts(Entry change) {
        return inspections(change).stream()
                .flatMap(reply -> UndoForecast.parse(reply).stream())
                .toList();
    }

    void inspected(Entry change, List<ScriptResult> replies) {
        inspections.put(change.id(), replies);
    }
}
