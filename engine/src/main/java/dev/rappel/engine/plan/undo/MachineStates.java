package dev.rappel.engine.plan.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.module.ScriptResult;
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
    private final Optional<HostRecord> initial;
    private final Map<HostRecord.Moment, Map<String, HostRecord.State>> recorded =
            new EnumMap<>(HostRecord.Moment.class);
    private final Map<String, HostRecord.State> now = new HashMap<>();
    private final Map<Long, List<ScriptResult>> inspections = new HashMap<>();

    /**
     * @param changes those on this machine, reversible or not, oldest first
     * @param staying the host's other changes, which rule out a record from before them
     */
    MachineStates(List<Entry> changes, List<Entry> staying, List<HostRecord> records) {
        this.changes = changes;
        List<HostRecord> own =
                records.stream().filter(taken -> taken.on().equals(on())).toList();
        this.initial = own.reversed().stream()
                .filter(taken -> taken.moment() == HostRecord.Moment.BEFORE
                        && taken.nextEntry() <= changes.getFirst().id())
                .findFirst()
                .filter(taken -> staying.stream()
                        .noneMatch(entry -> entry.on().equals(on()) && entry.id() >= taken.nextEntry()));
        Map<String, Long> lastChange = new HashMap<>();
        changes.forEach(
                change -> SubjectQuery.subjects(change).forEach(subject -> lastChange.put(subject, change.id())));
        for (HostRecord taken : own) {
            if (taken.moment() != HostRecord.Moment.BEFORE || initial.equals(Optional.of(taken))) {
                taken.states().stream()
                        .filter(state -> taken.moment() != HostRecord.Moment.AFTER
                                || lastChange.getOrDefault(state.subject(), -1L) < taken.nextEntry())
                        .forEach(state -> at(taken.moment()).put(state.subject(), state));
            }
        }
    }

    String on() {
        return changes.getFirst().on();
    }

    List<Entry> changes() {
        return changes;
    }

    Optional<HostRecord> initial() {
        return initial;
    }

    /** Whether an earlier attempt has begun to revert the changes, which explains a difference from their result. */
    boolean isReverting() {
        return changes.stream().anyMatch(Entry::isReverting);
    }

    Map<String, HostRecord.State> at(HostRecord.Moment moment) {
        return recorded.computeIfAbsent(moment, _ -> new HashMap<>());
    }

    HostRecord.State at(HostRecord.Moment moment, String subject) {
        return at(moment).getOrDefault(subject, new HostRecord.State(subject, Map.of()));
    }

    HostRecord.State now(String subject) {
        return now.getOrDefault(subject, new HostRecord.State(subject, Map.of()));
    }

    List<ScriptResult> inspections(Entry change) {
        return inspections.getOrDefault(change.id(), List.of());
    }

    List<UndoInspection.Finding> findings(Entry change) {
        return inspections(change).stream()
                .flatMap(reply -> UndoInspection.findings(reply).stream())
                .toList();
    }

    void observed(Map<String, HostRecord.State> states) {
        now.putAll(states);
    }

    void inspected(Entry change, List<ScriptResult> replies) {
        inspections.put(change.id(), replies);
    }
}
