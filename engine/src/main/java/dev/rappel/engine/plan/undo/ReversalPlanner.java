package dev.rappel.engine.plan.undo;

import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the reversal of one host's changes, for a rollback and an {@code undo} alike. It observes, and changes nothing.
 *
 * @param rewritten whether a service on a change's machine may rewrite its own configuration
 */
public record ReversalPlanner(
        SubjectQuery.Access access,
        Function<Entry, Optional<CallResolution.Ready<?, ?>>> calls,
        Predicate<Entry> rewritten,
        KnownSecrets secrets) {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /** @param entries all changes of the host */
    public Reversal rollback(RollbackScope scope, List<Entry> entries, List<HostRecord> records)
            throws Failure, InterruptedException {
        Set<Long> own = Stream.concat(scope.reverted().stream(), scope.irreversible().stream())
                .map(Entry::id)
                .collect(Collectors.toSet());
        List<Entry> staying = entries.stream()
                .filter(entry -> !own.contains(entry.id()) && !entry.onlyRead() && !entry.has(Entry.Mark.PERMANENT))
                .toList();
        return plan(scope, staying, records, Optional.empty());
    }

    public Reversal undo(List<Entry> changes, List<HostRecord> records, UndoOptions options)
            throws Failure, InterruptedException {
        return plan(RollbackScope.everything(changes), List.of(), records, Optional.of(options));
    }

    private Reversal plan(
            RollbackScope scope, List<Entry> staying, List<HostRecord> records, Optional<UndoOptions> undo)
            throws Failure, InterruptedException {
        long lastKept = scope.kept().isEmpty() ? -1 : scope.kept().getLast().id();
        Map<String, List<Entry>> byMachine = Stream.concat(
                        scope.reverted().stream(), scope.irreversible().stream().filter(entry -> entry.id() > lastKept))
                .sorted(Comparator.comparingLong(Entry::id))
                .collect(Collectors.groupingBy(Entry::on, LinkedHashMap::new, Collectors.toList()));
        ReversalBuilder reversal = new ReversalBuilder(scope, undo.isPresent());
        for (List<Entry> changes : byMachine.values()) {
            MachineStates states = new MachineStates(changes, staying, records);
            UndoOptions options = undo.orElse(UndoOptions.NONE);
            // With nothing left to revert, the units must not be touched either.
            if (scope.reverted().stream().anyMatch(Entry::isInEffect)) {
                observe(states, undo);
            }
            SubjectRules subjects = new SubjectRules(states, options);
            if (undo.isPresent()) {
                subjects.decide(drifted(states, reversal), changes.stream().anyMatch(rewritten), secrets);
                requireSameMachine(states, options, reversal);
            }
            keepNeededPackages(states, subjects, undo.isPresent());
            UnitRules units = new UnitRules(states, options, undo.isPresent());
            List<Subjects.PackageChange> packages = subjects.pendingPackages();
            reversal.add(states, subjects, units);
            Duration soak = records.stream()
                    .filter(taken -> undo.isPresent() || states.initial().equals(Optional.of(taken)))
                    .map(HostRecord::soak)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
            reversal.expect(new Reversal.Expected(
                    changes.getFirst(),
                    changes.stream()
                            .flatMap(change -> Subjects.units(change).stream())
                            .distinct()
                            .map(unit -> states.now(SubjectQuery.unit(unit)))
                            .toList(),
                    units.units().stream()
                            .filter(unit -> units.goal(unit) == UnitRules.Goal.RUNNING)
                            .toList(),
                    units.ranBefore(),
                    packages,
                    checks(states, units, undo, reversal),
                    states.on().equals(changes.getFirst().place().host()) ? soak : Duration.ZERO));
        }
        return reversal.build();
    }

    private void observe(MachineStates states, Optional<UndoOptions> undo) throws Failure, InterruptedException {
        List<String> more = new ArrayList<>(states.at(HostRecord.Moment.BEFORE).keySet());
        if (more.isEmpty()
                && states.changes().stream()
                        .anyMatch(change -> !Subjects.packages(change).isEmpty())) {
            states.changes().forEach(change -> Subjects.units(change).forEach(unit -> more.add("owner " + unit)));
        }
        undo.stream()
                .flatMap(options -> options.later().stream())
                .filter(later ->
                        later.on().equals(states.on()) && later.subject().startsWith("/"))
                .forEach(later -> more.add(later.subject()));
        Function<Entry, Stream<String>> subjects =
                change -> SubjectQuery.subjects(change).filter(subject -> undo.isPresent() || !subject.startsWith("/"));
        try {
            states.observed(SubjectQuery.observe(states.changes(), subjects, more, access, secrets));
        } catch (Failure failure) {
            // A rollback is not given up for want of states: the recorded steps then decide.
            if (undo.isPresent() || failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
        for (Entry change : undo.isPresent() ? states.changes() : List.<Entry>of()) {
            states.inspected(change, SubjectQuery.inspect(change, access));
        }
    }

    /** Returns the changes without inspections whose modules find something else than before or after them. */
    private Set<Long> drifted(MachineStates states, ReversalBuilder reversal) throws Failure, InterruptedException {
        Set<Long> drifted = new HashSet<>();
        for (Entry change : states.changes()) {
            if (!change.inspections().isEmpty()
                    || change.undoSteps().isEmpty()
                    || change.state() != Entry.State.DONE
                    || change.controlsService()
                    || !Subjects.packages(change).isEmpty()) {
                continue;
            }
            Optional<CallResolution.Ready<?, ?>> call = calls.apply(change);
            if (call.isEmpty()) {
                reversal.note(
                        change,
                        "could not check " + String.join(", ", Subjects.of(change))
                                + ", because the playbook no longer has this task");
                continue;
            }
            List<Act> needed = HostObserver.stillNeeded(call.get(), change, () -> access.to(change));
            if (!needed.isEmpty() && !signatures(needed).equals(signatures(change.acts()))) {
                drifted.add(change.id());
            }
        }
        return drifted;
    }

    private static List<ActSignature> signatures(List<Act> acts) {
        return acts.stream().map(ActSignature::of).toList();
    }

    private static void requireSameMachine(MachineStates states, UndoOptions options, ReversalBuilder reversal) {
        HostRecord.State before = states.at(HostRecord.Moment.BEFORE, SubjectQuery.MACHINE);
        HostRecord.State now = states.now(SubjectQuery.MACHINE);
        if (before.isKnown() && now.isKnown() && !before.equals(now) && !options.skips(SubjectQuery.MACHINE)) {
            reversal.block(
                    states.changes().getLast(),
                    states.on() + " is not the machine that the run changed: its machine ID differs",
                    "check the inventory; if only the ID has changed, add --skip machine");
        }
    }

    /** A package that stays keeps those that it needs, so the host is asked until nothing more is found. */
    private void keepNeededPackages(MachineStates states, SubjectRules subjects, boolean undo)
            throws Failure, InterruptedException {
        HostRecord.State dependants;
        do {
            List<Subjects.PackageChange> pending = subjects.pendingPackages();
            if (pending.isEmpty()) {
                return;
            }
            String query = pending.stream()
                    .map(change -> change.name() + (change.before().isEmpty() ? "-" : "=" + change.before()))
                    .collect(Collectors.joining(" ", "dependants ", ""));
            dependants = SubjectQuery.observe(access.to(states.changes().getFirst()), List.of(query), secrets)
                    .firstEntry()
                    .getValue();
        } while (subjects.keepNeeded(dependants, undo));
    }

    /** Returns the checks that held before the run, except those that fail now and may depend on what stays. */
    private List<HostRecord.Check> checks(
            MachineStates states, UnitRules units, Optional<UndoOptions> undo, ReversalBuilder reversal)
            throws Failure, InterruptedException {
        boolean excused = undo.isPresent()
                && (!undo.get().skip().isEmpty()
                        || units.units().stream().anyMatch(unit -> units.goal(unit) == UnitRules.Goal.STOPPED_SINCE)
                        || (units.units().isEmpty()
                                && !states.now(SubjectQuery.UNITS)
                                        .attributes()
                                        .keySet()
                                        .containsAll(units.ranBefore())));
        List<HostRecord.Check> checks = new ArrayList<>();
        for (HostRecord.Check check : states.initial().map(HostRecord::checks).orElse(List.of())) {
            String subject = check.condition().subject();
            if (undo.filter(options -> options.skips(subject)).isPresent()
                    || (excused
                            && !ProbeResult.of(check.condition(), access.to(check.on(), check.user()), PROBE_TIMEOUT)
                                    .satisfied())) {
                reversal.note(
                        states.changes().getFirst(),
                        "the check of " + subject + " is left out: it may depend on what stays as it is");
            } else {
                checks.add(check);
            }
        }
        return checks;
    }
}
