package dev.rappel.engine.undo;

import dev.rappel.engine.host.ProbeResult;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States.Aspect;
import dev.rappel.engine.undo.UnitDecisions.UnitDecision;
import dev.rappel.engine.undo.UnitRules.Goal;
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
 * Plans the reversal of one host's changes, for a rollback and an {@code undo} alike. For each machine, it
 *
 * <ol>
 *   <li>observes the subjects and the units, and runs the inspections of the changes;
 *   <li>decides about each subject and each unit;
 *   <li>checks the state that these decisions would leave, and decides again until no new violation appears;
 *   <li>selects and orders the undo steps.
 * </ol>
 *
 * @param rewritten whether a service on a change's machine may rewrite its own configuration
 */
public record ReversalPlanner(
        SubjectQuery.Access access,
        Function<Entry, Optional<CallResolution.Ready<?, ?>>> calls,
        Predicate<Entry> rewritten,
        MemberQuery members,
        KnownSecrets secrets) {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    /** Asks the guards about the checkpoint of a change; see {@link ServiceGuard#restartsAfterRevert}. */
    @FunctionalInterface
    public interface MemberQuery {
        /** Returns the restarts by service. */
        Map<String, List<MemberRestart>> restartsAfterRevert(Entry change, MemberRestart.Reverted reverted)
                throws Failure, InterruptedException;
    }

    /** Asks a host something. */
    @FunctionalInterface
    private interface Query {
        void run() throws Failure, InterruptedException;
    }

    /** @param entries all changes of the host */
    public Reversal rollback(RollbackScope scope, List<Entry> entries, List<HostRecord> records)
            throws Failure, InterruptedException {
        return plan(scope, staying(scope, entries), records, ReversalMode.ROLLBACK);
    }

    /** Plans the removal of the new files that a rollback has left for the {@code always} tasks. */
    public Reversal cleanUp(RollbackScope scope, List<Entry> entries, List<HostRecord> records)
            throws Failure, InterruptedException {
        return plan(scope, staying(scope, entries), records, ReversalMode.CLEAN_UP);
    }

    private static List<Entry> staying(RollbackScope scope, List<Entry> entries) {
        Set<Long> own = Stream.concat(scope.reverted().stream(), scope.irreversible().stream())
                .map(Entry::id)
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(entry -> !own.contains(entry.id()) && !entry.onlyRead() && !entry.has(Entry.Mark.PERMANENT))
                .toList();
    }

    public Reversal undo(List<Entry> changes, List<HostRecord> records, UndoOptions options)
            throws Failure, InterruptedException {
        return plan(RollbackScope.everything(changes), List.of(), records, new ReversalMode(true, options, false));
    }

    private Reversal plan(RollbackScope scope, List<Entry> staying, List<HostRecord> records, ReversalMode mode)
            throws Failure, InterruptedException {
        long lastKept = scope.kept().isEmpty() ? -1 : scope.kept().getLast().id();
        Map<String, List<Entry>> byMachine = Stream.concat(
                        scope.reverted().stream(), scope.irreversible().stream().filter(entry -> entry.id() > lastKept))
                .sorted(Comparator.comparingLong(Entry::id))
                .collect(Collectors.groupingBy(Entry::on, LinkedHashMap::new, Collectors.toList()));
        ReversalNotes notes = new ReversalNotes();
        ReversalBuilder reversal = new ReversalBuilder(scope, mode, notes);
        List<Reversal.Expected> expected = new ArrayList<>();
        // With nothing left to revert, the units must not be touched either.
        boolean pending = scope.reverted().stream().anyMatch(Entry::isInEffect);
        for (List<Entry> changes : byMachine.values()) {
            MachineStates states = new MachineStates(changes, staying, records);
            if (pending) {
                ask(mode, () -> new MachineObserver(access, secrets, mode).observe(states));
            }
            SubjectDecisions subjects = new SubjectDecisions(
                    states,
                    mode,
                    new Drift(states, mode.isUndo() ? drifted(states, notes) : Set.of(), secrets),
                    mode.isUndo() && changes.stream().anyMatch(rewritten));
            if (pending) {
                ask(mode, () -> checkResult(states, mode, subjects));
            }
            UnitDecisions units = new UnitDecisions(states, mode, subjects);
            requireUsableSteps(scope, states, mode, subjects, notes);
            MemberRestarts restarts = new MemberRestarts(
                    members, scope, pending ? OutsideStarts.edits(mode, units.reverted()) : List.of());
            notes.explain(
                    states, mode, subjects, reversal.add(states, subjects, units, restarts.besides(changes, units)));
            if (mode.isUndo()) {
                ContentDifferences.of(subjects, access).forEach(notes::add);
                requireSameMachine(states, mode, notes);
            }
            expected.add(new Reversal.Expected(
                    changes.getFirst(),
                    found(states, units),
                    loaded(units),
                    units.all().stream()
                            .filter(unit -> unit.goal() == Goal.RUNNING)
                            .map(UnitDecision::name)
                            .toList(),
                    units.ranBefore(),
                    subjects.pendingPackages(),
                    subjects.alreadyRestored(),
                    checks(states, units, mode, notes),
                    soak(states, records, mode),
                    new LateStarts(new MachineObserver(access, secrets, mode), states, subjects, restarts)));
        }
        return reversal.build(expected);
    }

    /**
     * Runs a query. If it fails in a rollback on a host that is still reachable, the failure is ignored and the
     * recorded steps decide: giving up would leave the host with the failed change. An undo fails instead.
     */
    private static void ask(ReversalMode mode, Query query) throws Failure, InterruptedException {
        try {
            query.run();
        } catch (Failure failure) {
            if (mode.isUndo() || failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
    }

    /** What stays for one violation may cause another: a package keeps those that it needs, and a link its target. */
    private void checkResult(MachineStates states, ReversalMode mode, SubjectDecisions subjects)
            throws Failure, InterruptedException {
        boolean again = true;
        while (again) {
            again = subjects.add(PackageCheck.violations(states, mode, subjects, access));
        }
        again = true;
        while (again) {
            again = subjects.add(AccountCheck.violations(subjects, new UnitDecisions(states, mode, subjects), access));
            again |= subjects.add(new LinkCheck(states, mode, subjects).violations(access));
        }
    }

    /** Returns the changes without inspections whose modules find something else than before or after them. */
    private Set<Long> drifted(MachineStates states, ReversalNotes notes) throws Failure, InterruptedException {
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
                String subjects =
                        Subjects.of(change).stream().map(Subject::text).collect(Collectors.joining(", "));
                notes.note(change, "could not check " + subjects + ", because the playbook no longer has this task");
                continue;
            }
            List<Act> needed = HostObserver.stillNeeded(call.get(), change, () -> access.to(change));
            // If the module needs no acts, the subject is as the change left it. If it needs the same acts as the first
            // time, the subject is as before the change. Anything else is a third state, which someone else has
            // written.
            if (!needed.isEmpty() && !signatures(needed).equals(signatures(change.acts()))) {
                drifted.add(change.id());
            }
        }
        return drifted;
    }

    private static List<ActSignature> signatures(List<Act> acts) {
        return acts.stream().map(ActSignature::of).toList();
    }

    /** Blocks the reversal of a change whose undo the journal lacks, or whose inspection has failed. */
    private static void requireUsableSteps(
            RollbackScope scope,
            MachineStates states,
            ReversalMode mode,
            SubjectDecisions subjects,
            ReversalNotes notes) {
        for (Entry change : states.changes()) {
            if (!(change.undo() instanceof Undo.Steps)
                    || change.state().hasReached(Entry.State.RESTARTED)
                    || SubjectHistory.subjects(change, states).stream()
                            .anyMatch(subject -> subjects.of(subject).action() == Decision.Action.SKIP)) {
                continue;
            }
            boolean backupsEnded = mode.isUndo()
                    && change.invocation().has(Invocation.Trait.UNCHECKED_UNDO)
                    && !change.undoSteps().isEmpty();
            Optional.of("an older version of rappel made this change, and kept no backups for `undo`")
                    .filter(_ -> backupsEnded)
                    .or(() -> RollbackScope.whyUnrecorded(change, scope.reverted()))
                    .or(() -> states.inspections(change).stream()
                            .filter(reply -> mode.isUndo() && !reply.ok())
                            .findFirst()
                            .map(reply -> "cannot inspect the change: "
                                    + StepRunner.failure("", reply).why()))
                    .ifPresent(why -> notes.block(change, why, "revert this change with a playbook: " + change.line()));
        }
    }

    private static void requireSameMachine(MachineStates states, ReversalMode mode, ReversalNotes notes) {
        Subject machine = new Subject.Other(Aspect.MACHINE.key());
        String before = states.at(HostRecord.Moment.BEFORE).of(Aspect.MACHINE).get("id");
        String now = states.now().of(Aspect.MACHINE).get("id");
        if (!before.isEmpty()
                && !now.isEmpty()
                && !before.equals(now)
                && !mode.options().skips(machine)) {
            notes.block(
                    states.changes().getLast(),
                    states.on() + " is not the machine that the run changed: its machine ID differs",
                    "check the inventory; if only the ID has changed, add " + ReversalNotes.skipOption(machine));
        } else if (states.initial().isEmpty()) {
            notes.note(
                    states.changes().getFirst(),
                    "could not check which services ran before the run, nor whether modes and owners have changed since: the journal does not record it");
        }
    }

    private static List<HostRecord.State> found(MachineStates states, UnitDecisions units) {
        return SubjectQuery.recorded(Stream.concat(
                        units.all().stream()
                                .flatMap(unit -> unit.history().names().stream())
                                .map(name -> states.now().of(new Subject.Unit(name))),
                        Stream.of(states.now().of(Aspect.FAILED_UNITS)))
                .toList());
    }

    private static List<HostRecord.State> loaded(UnitDecisions units) {
        List<HostRecord.State> loaded = new ArrayList<>();
        for (UnitDecision unit : units.all()) {
            List<Entry> chain = unit.history().changes();
            Stream<UnitVerb> verbs = Stream.concat(
                    unit.load().stream(),
                    chain.stream()
                            .map(change -> UnitDecisions.onlyReloads(change) ? UnitVerb.RELOAD : UnitVerb.RESTART));
            verbs.filter(_ -> unit.goal() == Goal.RUNNING || (unit.goal() == Goal.AS_RECORDED && !chain.isEmpty()))
                    .min(Comparator.comparing(verb -> verb == UnitVerb.RELOAD))
                    .ifPresent(verb -> loaded.add(unit.history().loadedBy(verb)));
        }
        return loaded;
    }

    /** A rollback soaks as its own play does, and an undo as the most careful one. A delegate is not soaked. */
    private static Duration soak(MachineStates states, List<HostRecord> records, ReversalMode mode) {
        return records.stream()
                .filter(_ ->
                        states.on().equals(states.changes().getFirst().place().host()))
                .filter(taken -> mode.isUndo() || states.initial().equals(Optional.of(taken)))
                .map(HostRecord::soak)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Returns the checks that held before the run, except those that fail now and may depend on what stays. */
    private List<HostRecord.Check> checks(
            MachineStates states, UnitDecisions units, ReversalMode mode, ReversalNotes notes)
            throws Failure, InterruptedException {
        Set<String> notInactive = states.now().of(Aspect.UNITS).attributes().keySet();
        // A check that held before the run must normally hold after the reversal. It cannot if the operator has skipped
        // a subject or stopped a service since: a probe of a stopped web server would fail the undo. In those cases
        // each check is tried now, and left out if it already fails.
        boolean excused = mode.isUndo()
                && (!mode.options().skip().isEmpty()
                        || units.all().stream().anyMatch(unit -> unit.goal() == Goal.STOPPED_SINCE)
                        || (units.all().isEmpty() && !notInactive.containsAll(units.ranBefore())));
        List<HostRecord.Check> checks = new ArrayList<>();
        for (HostRecord.Check check : states.initial().map(HostRecord::checks).orElse(List.of())) {
            String subject = check.condition().subject();
            if (mode.options().skips(Subject.parse(subject))
                    || (excused
                            && !ProbeResult.of(check.condition(), access.to(check.on(), check.user()), PROBE_TIMEOUT)
                                    .satisfied())) {
                notes.note(
                        states.changes().getFirst(),
                        "the check of " + subject + " is left out: it may depend on what stays as it is");
            } else {
                checks.add(check);
            }
        }
        return checks;
    }
}
