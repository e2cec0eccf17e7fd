package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States.Aspect;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills in the present {@link MachineStates}. */
record MachineObserver(SubjectQuery.Access access, KnownSecrets secrets, ReversalMode mode) {
    void observe(MachineStates states) throws Failure, InterruptedException {
        // A service may be down while a rollback is planned, and a rollback reads nothing but forecasts.
        List<Entry> inspected = states.changes().stream()
                .filter(change -> mode.isUndo() || change.inspections().stream().anyMatch(UndoForecast::areMadeBy))
                .toList();
        SubjectQuery.inspect(inspected, access).forEach(states::inspected);
        observeSubjects(states);
    }

    /** Returns new states if any service has started since these were observed. */
    Optional<MachineStates> afterNewStarts(MachineStates states) throws Failure, InterruptedException {
        Invocations earlier = Invocations.of(states.now());
        if (!earlier.state().isKnown()
                || Invocations.of(query(states, List.of(), Aspect.INVOCATIONS))
                        .startedSince(earlier)
                        .isEmpty()) {
            return Optional.empty();
        }
        MachineStates later = states.unobserved();
        observeSubjects(later);
        return Optional.of(later);
    }

    private void observeSubjects(MachineStates states) throws Failure, InterruptedException {
        Collection<SubjectHistory> subjects = SubjectHistory.index(states).values();
        OutsideStarts outside = new OutsideStarts(states, mode, subjects);
        List<Aspect> aspects = Stream.concat(
                        Stream.of(Aspect.MACHINE, Aspect.UNITS)
                                .filter(aspect -> states.at(HostRecord.Moment.BEFORE)
                                        .of(aspect)
                                        .isKnown()),
                        Stream.of(Aspect.INVOCATIONS).filter(_ -> outside.isRecorded()))
                .toList();
        states.now().merge(SubjectQuery.observe(states.changes(), aspects, access, secrets));
        observeFurtherUnits(states, subjects, outside);
    }

    /** Only the earlier answers tell which units the packages have, and which units have failed or were restarted. */
    private void observeFurtherUnits(MachineStates states, Collection<SubjectHistory> subjects, OutsideStarts outside)
            throws Failure, InterruptedException {
        Set<String> controlled = states.changes().stream()
                .flatMap(change -> Subjects.units(change).stream())
                .collect(Collectors.toSet());
        if (!controlled.containsAll(outside.restarted())) {
            states.now().merge(query(states, List.of(), Aspect.NAMED_PATHS));
        }
        List<Subject.Unit> further = UnitHistory.index(states, subjects, outside.readers()).values().stream()
                .filter(unit -> unit.changes().isEmpty())
                .map(unit -> new Subject.Unit(unit.name()))
                .toList();
        if (!further.isEmpty()) {
            states.now().merge(query(states, further));
        }
    }

    private States query(MachineStates states, List<Subject.Unit> units, Aspect... aspects)
            throws Failure, InterruptedException {
        return SubjectQuery.observe(access.to(states.privilegedChange()), units, List.of(aspects), secrets);
    }
}
