package dev.rappel.engine.undo;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Subject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the services that may have loaded an edit although no task has restarted them, because a boot, {@code Restart=}
 * or a person has. Such a service has started since the first edit, and either the playbook was to start it, or its
 * command names an edited file. Guards add their members in {@link MemberRestarts}.
 */
final class OutsideStarts {
    private final MachineStates states;
    private final Set<Subject> edited;
    private final States recordedBeforeEdits = new States();
    private final SortedMap<String, String> plannedUsers = new TreeMap<>();

    OutsideStarts(MachineStates states, ReversalMode mode, Collection<SubjectHistory> reverted) {
        this.states = states;
        this.edited = reverted.stream().map(SubjectHistory::subject).collect(Collectors.toSet());
        Optional<Entry> first = edits(mode, reverted).stream().findFirst();
        for (HostRecord taken : states.records()) {
            if (first.filter(edit -> taken.nextEntry() <= edit.id()).isPresent()) {
                taken.states().forEach(recordedBeforeEdits::put);
            }
            taken.states().stream()
                    .filter(state -> state.subject().equals(States.Aspect.PLANNED_STARTS.key()))
                    .forEach(state -> plannedUsers.putAll(state.attributes()));
        }
    }

    /** Returns the changes that a service may have loaded by itself, oldest first. */
    static List<Entry> edits(ReversalMode mode, Collection<SubjectHistory> reverted) {
        return reverted.stream()
                .filter(_ -> !mode.followsRollback())
                .flatMap(history -> history.changes().stream())
                .filter(change ->
                        !change.undoSteps().isEmpty() && !change.acts().stream().allMatch(Entry::isServiceControl))
                .sorted(Comparator.comparingLong(Entry::id))
                .distinct()
                .toList();
    }

    private Invocations beforeEdits() {
        return Invocations.of(recordedBeforeEdits);
    }

    /** Whether the journal has what this class compares the host with. Those of older versions may not. */
    boolean isRecorded() {
        return beforeEdits().state().isKnown();
    }

    /** Returns the services that ran before the edits, and have another process now. */
    List<String> restarted() {
        return Invocations.of(states.now()).startedSince(beforeEdits()).stream()
                .filter(beforeEdits()::runs)
                .toList();
    }

    /** Returns the units that read the edits, whether they have started or not. */
    List<String> readers() {
        return Stream.concat(
                        plannedUsers.keySet().stream().filter(_ -> isRecorded()),
                        restarted().stream().filter(this::namesEditedFile))
                .toList();
    }

    /** A directory does not count, because every service has its binary below one. A link to a release does. */
    private boolean namesEditedFile(String service) {
        return States.words(states.now().of(States.Aspect.NAMED_PATHS).get(service)).stream()
                .map(Subject::parse)
                .anyMatch(named -> (edited.contains(named) && !typeOf(named).equals("directory"))
                        || (named instanceof Subject.FilePath path
                                && path.ancestors()
                                        .anyMatch(above -> edited.contains(above)
                                                && typeOf(above).equals("link"))));
    }

    private String typeOf(Subject subject) {
        return states.now().of(subject).get("type");
    }

    /** Whether a unit has started since the first edit, or a boot has ended it and may be about to start it. */
    boolean hasStarted(UnitHistory unit) {
        String invocation = unit.get(states.now(), "InvocationID");
        boolean stopped = invocation.isEmpty() || unit.state(states.now()).equals("inactive");
        Invocations before = beforeEdits();
        return unit.name().endsWith(".service")
                && isRecorded()
                && (stopped
                        ? before.runs(unit.name())
                                && Invocations.of(states.now()).hasBootedSince(before)
                        : !before.has(unit.name(), invocation));
    }

    /** Names the time at which a unit has last changed its state, for {@code subjects.sh} and the journal. */
    static Subject stateChangeOf(String unit) {
        return new Subject.Other("state change of " + unit);
    }

    /** Whether systemd has reloaded a unit since the first edit: its state has changed, but not its invocation. */
    boolean hasReloaded(UnitHistory unit) {
        String now = unit.get(states.now(), "StateChangeTimestampMonotonic");
        return unit.get(states.now(), "CanReload").equals("yes")
                && unit.state(states.now()).equals("active")
                && beforeEdits().has(unit.name(), unit.get(states.now(), "InvocationID"))
                && unit.names().stream()
                        .map(name -> recordedBeforeEdits.of(stateChangeOf(name)).get("time"))
                        .anyMatch(before -> !before.isEmpty() && !before.equals(now));
    }

    /** Returns its ActiveState before the first edit, as far as a reversal needs it. */
    String stateBefore(UnitHistory unit) {
        return beforeEdits().runs(unit.name()) ? "active" : "inactive";
    }

    /** Returns the user of the task that was to start a unit. The edits may have needed no privileges. */
    Optional<RunAs> plannedUser(UnitHistory unit) {
        return unit.names().stream()
                .flatMap(name -> Stream.ofNullable(plannedUsers.get(name)))
                .findFirst()
                .map(user -> user.isEmpty() ? RunAs.LOGIN : RunAs.of(user));
    }
}
