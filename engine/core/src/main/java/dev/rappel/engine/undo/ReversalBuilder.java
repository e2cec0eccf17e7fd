package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.undo.Reversal.Line;
import dev.rappel.engine.undo.UnitDecisions.UnitDecision;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Puts the recorded undo steps, and the further steps that units need, in the order of a {@link Reversal}. */
final class ReversalBuilder {
    private final RollbackScope scope;
    private final ReversalMode mode;
    private final ReversalNotes notes;

    /** The changes by ID, as they are to be reverted. */
    private final SortedMap<Long, Entry> changes = new TreeMap<>();

    private final List<Entry> stops = new ArrayList<>();
    private final List<Entry> restarts = new ArrayList<>();
    private final List<Entry> skipped = new ArrayList<>();
    private final Map<Long, List<Act>> restoreActs = new HashMap<>();
    private final Map<Long, List<Act>> restartActs = new HashMap<>();

    /** The IDs of the changes whose restart is replaced, because their only unit is to stay stopped. */
    private final Set<Long> keptStopped = new HashSet<>();

    /** The machines and names of the units whose members need not serve afterwards. */
    private final Set<List<String>> exempt = new HashSet<>();

    ReversalBuilder(RollbackScope scope, ReversalMode mode, ReversalNotes notes) {
        this.scope = scope;
        this.mode = mode;
        this.notes = notes;
    }

    /**
     * Adds the changes to one machine, and returns whether reverting them starts, restarts or reloads a service.
     *
     * @param members the {@link MemberRestarts}, which replace the plain restarts of their units
     */
    boolean add(MachineStates states, SubjectDecisions subjects, UnitDecisions units, List<Entry> members) {
        int earlierRestarts = restarts.size();
        for (Entry change : states.changes()) {
            if (change.undo() instanceof Undo.Steps && change.isInEffect()) {
                revert(new StepSelection(change, SubjectHistory.subjects(change, states), subjects, units));
            } else if (!change.isIrreversible()) {
                changes.put(change.id(), change);
            }
        }
        units.all().forEach(unit -> restore(unit, states));
        Set<Disruption.Target> guarded = MemberRestarts.controlledBy(members);
        restarts.subList(earlierRestarts, restarts.size())
                .removeIf(restart -> guarded.containsAll(restart.undoTargets()));
        restarts.addAll(members);
        mergeRestarts(states.on());
        Stream<Act> acts = Stream.concat(
                restarts.stream().skip(earlierRestarts).flatMap(restart -> restart.acts().stream()),
                Stream.of(restoreActs, restartActs)
                        .flatMap(phase -> states.changes().stream()
                                .flatMap(change -> phase.getOrDefault(change.id(), List.of()).stream())));
        return acts.anyMatch(UnitVerb::loads)
                || units.all().stream()
                        .anyMatch(unit -> unit.goal() == UnitRules.Goal.RUNNING && reinstallsPackage(unit));
    }

    private void revert(StepSelection selection) {
        Entry change = selection.change();
        if (!selection.staysWhole()) {
            changes.put(change.id(), selection.selected());
            restoreActs.put(change.id(), selection.shown(Entry.State.RESTORED));
            restartActs.put(change.id(), selection.shown(Entry.State.RESTARTED));
            return;
        }
        selection
                .bystanders()
                .forEach(subject -> notes.exclude(change, subject, "was changed together with a subject that stays"));
        if (selection.isSkipped()) {
            skipped.add(change);
        } else {
            changes.put(change.id(), change.revertedBy(List.of(), List.of(), List.of()));
        }
    }

    private void restore(UnitDecision unit, MachineStates states) {
        List<Entry> chain = unit.history().changes();
        Entry source = unit.source();
        List<Entry> recorded = chain.stream()
                .flatMap(change -> Stream.ofNullable(changes.get(change.id())))
                .filter(change -> !change.restartSteps().isEmpty())
                .toList();
        Subject subject = new Subject.Unit(unit.name());
        switch (unit.goal()) {
            case RUNNING -> load(unit, source, recorded);
            case NOT_RUNNING -> {
                if (!unit.isDown()) {
                    Act stop = UnitVerb.STOP.act(unit.name(), ": it did not run before the run");
                    stops.add(StandIns.of(source, stop, List.of(UnitVerb.STOP.step(unit.name())), List.of()));
                }
                keepStopped(unit, source, recorded);
            }
            case STOPPED_SINCE -> {
                notes.keep(source, subject, "has been stopped since the run, and is not started");
                keepStopped(unit, source, recorded);
            }
            case SKIPPED -> {
                notes.exclude(source, subject, "is skipped");
                exempt.add(List.of(states.on(), unit.name()));
            }
            case FAILED_SINCE ->
                notes.note(
                        source, unit.name() + " has failed since the run, which did not restart it; it is left alone");
            case WITHOUT_UNIT_FILE -> {
                String why = "ran before the run, and cannot be started: its unit file is gone or masked";
                if (mode.isUndo()) {
                    notes.block(
                            source,
                            unit.name() + " " + why,
                            "restore the unit, or add " + ReversalNotes.skipOption(subject) + " to leave it as it is");
                } else {
                    notes.keep(source, subject, why);
                }
            }
            case AS_RECORDED, UNTOUCHED -> {}
        }
    }

    /** Stops the unit in the last phase too, because a package's script may have started it meanwhile. */
    private void keepStopped(UnitDecision unit, Entry source, List<Entry> recorded) {
        Step stop = UnitVerb.STOP.step(unit.name());
        for (Entry change : recorded) {
            replaceRestart(change, List.of(stop), List.of());
            if (Subjects.units(change).size() == 1) {
                keptStopped.add(change.id());
            }
        }
        if (recorded.isEmpty() && reinstallsPackage(unit) && unit.mayBeStartedByPackage()) {
            Act act = UnitVerb.STOP.act(unit.name(), " if its package starts it");
            restarts.add(StandIns.of(source, act, List.of(), List.of(stop)));
        }
        exempt.add(List.of(source.on(), unit.name()));
    }

    /** A released journal names the units of a package only as those that its change has interrupted. */
    private boolean reinstallsPackage(UnitDecision unit) {
        return Stream.concat(
                        unit.revertedSources().stream().flatMap(history -> history.packageChange().stream()),
                        unit.history().changes().stream()
                                .flatMap(change -> Stream.ofNullable(changes.get(change.id())))
                                .flatMap(change -> Subjects.packages(change).stream()))
                .anyMatch(change -> !change.before().isEmpty());
    }

    private void load(UnitDecision unit, Entry source, List<Entry> recorded) {
        List<Entry> chain = unit.history().changes();
        if (recorded.isEmpty()) {
            // A module without restart steps, such as one that stops a member, starts its unit in its own steps.
            if (unit.load().isPresent() && chain.stream().allMatch(UnitDecisions::isProgram)) {
                UnitVerb verb = unit.load().get();
                Step step = verb.step(unit.name(), unit.invocationIfOnlyPackageLoaded());
                restarts.add(StandIns.of(source, act(unit, verb, why(unit, verb)), List.of(), List.of(step)));
            }
            return;
        }
        UnitVerb verb = unit.isDown() ? UnitVerb.START : UnitVerb.RESTART;
        if (unit.name().endsWith(".socket")) {
            // The recorded steps fail once a client has activated the socket's service, which can happen at any moment.
            recorded.forEach(change -> replaceRestart(change, List.of(), List.of()));
        } else if (recordedStepsSuffice(unit, recorded)) {
            return;
        }
        replaceRestart(recorded.getFirst(), List.of(verb.step(unit.name())), List.of(act(unit, verb, "")));
    }

    /** Whether the recorded steps leave the unit running with the restored files. */
    private static boolean recordedStepsSuffice(UnitDecision unit, List<Entry> recorded) {
        if (recorded.getFirst().acts().stream().anyMatch(Act::startsService)) {
            return false; // They would stop it, as something else had taken it down.
        }
        Optional<Entry> interruption =
                recorded.stream().filter(change -> !change.onlyReloads()).findFirst();
        if (interruption.isPresent()) {
            return !spares(interruption.get(), unit.invocationSinceEdit());
        }
        return !unit.load().equals(Optional.of(UnitVerb.RESTART))
                && unit.history().changes().stream()
                        .noneMatch(change -> UnitDecisions.isProgram(change) && !UnitDecisions.onlyReloads(change));
    }

    /**
     * A restart step that is given an InvocationID leaves that process alone, because it has survived a failed stop or
     * restart. The step does not know that the process may have started with an edit, as after a boot.
     */
    private static boolean spares(Entry change, String invocation) {
        return !invocation.isEmpty()
                && change.restartSteps().stream()
                        .anyMatch(step -> step instanceof Step.Run(Script script)
                                && script.parameters().contains(new Value.Text(invocation)));
    }

    private static Act act(UnitDecision unit, UnitVerb verb, String why) {
        String others = unit.activated().isEmpty() ? "" : ", with " + String.join(" and ", unit.activated());
        return verb.act(unit.name(), others + why)
                .withAddedEffects(unit.activated().stream()
                        .map(service -> new Disruption(new Disruption.Unit(service), Disruption.Extent.TEMPORARY))
                        .toList());
    }

    private static String why(UnitDecision unit, UnitVerb verb) {
        if (verb == UnitVerb.START) {
            return unit.history().changes().isEmpty() ? ": it ran before the run" : "";
        }
        return unit.invocationIfOnlyPackageLoaded().isEmpty() ? StandIns.HAS_LOADED : ", unless its package does";
    }

    private void replaceRestart(Entry change, List<Step> steps, List<Act> shown) {
        changes.put(
                change.id(),
                change.revertedBy(
                        shown.isEmpty()
                                ? change.acts()
                                : Stream.concat(
                                                change.acts().stream().filter(act -> !Entry.isServiceControl(act)),
                                                shown.stream())
                                        .toList(),
                        change.steps().toList(),
                        steps));
        restartActs.put(change.id(), shown);
    }

    /** Of consecutive restarts of a unit by the same script, only the oldest runs: it knows the earliest state. */
    private void mergeRestarts(String on) {
        List<Entry> restarting = changes.values().stream()
                .filter(change -> change.on().equals(on)
                        && !change.restartSteps().isEmpty()
                        && !change.undoTargets().isEmpty())
                .toList();
        for (int i = restarting.size() - 1; i > 0; i--) {
            Entry older = restarting.get(i - 1);
            Entry newer = restarting.get(i);
            if (newer.steps().findAny().isEmpty()
                    && !newer.isGuarded()
                    && newer.undoTargets().equals(older.undoTargets())
                    && scripts(newer).equals(scripts(older))) {
                changes.put(newer.id(), newer.revertedBy(List.of(), List.of(), List.of()));
                restartActs.remove(newer.id());
            }
        }
    }

    private static List<Object> scripts(Entry change) {
        return change.restartSteps().stream()
                .<Object>map(step -> step instanceof Step.Run(Script script) ? script.text() : step)
                .toList();
    }

    Reversal build(List<Reversal.Expected> expected) {
        List<Entry> reverted =
                changes.values().stream().map(this::withoutExempt).toList();
        Set<Entry> unrecorded = new HashSet<>(restarts);
        unrecorded.addAll(stops);
        // A later undo of a skipped edit must restart the services again, because any of them may read it.
        boolean skipsEdit =
                skipped.stream().anyMatch(change -> !change.undoSteps().isEmpty());
        reverted.stream()
                .filter(change -> mode.isUndo()
                        && skipsEdit
                        && change.controlsService()
                        && change.steps().findAny().isEmpty())
                .forEach(unrecorded::add);
        // Steps run from last to first. The further restarts come last, but before a user is deleted whose process they
        // end.
        int accounts = reverted.size();
        while (accounts > 0 && !createsAccount(reverted.get(accounts - 1))) {
            accounts--;
        }
        List<Entry> older = reverted.subList(0, accounts);
        List<Entry> newer = reverted.subList(accounts, reverted.size());
        List<Line> lines = new ArrayList<>();
        stops.reversed().forEach(stop -> addLine(lines, stop, stop.acts()));
        addLines(lines, reverted, restoreActs);
        addLines(lines, newer, restartActs);
        restarts.forEach(restart -> addLine(lines, restart, restart.acts()));
        addLines(lines, older, restartActs);
        for (Entry change : scope.irreversible()) {
            if (!change.isFailedCheck()) {
                lines.add(Line.note(change, "cannot be undone: " + ((Undo.Impossible) change.undo()).why()));
            }
        }
        lines.addAll(notes.lines());
        return new Reversal(
                new RollbackScope(
                        Stream.of(older, restarts.reversed(), newer, stops)
                                .flatMap(List::stream)
                                .toList(),
                        Stream.concat(scope.kept().stream(), skipped.stream()).toList(),
                        scope.irreversible().stream().map(this::withoutExempt).toList(),
                        scope.pointOfNoReturn()),
                unrecorded,
                interrupting(reverted),
                lines,
                notes.kept(),
                notes.excluded(),
                expected);
    }

    /** A unit that is to stay stopped is interrupted only if it runs now, and then it is among the {@link #stops}. */
    private List<Entry> interrupting(List<Entry> reverted) {
        Stream<Entry> recorded =
                reverted.stream().filter(change -> change.isInEffect() && !keptStopped.contains(change.id()));
        return Stream.concat(recorded, Stream.concat(restarts.stream(), stops.stream()))
                .filter(change -> !change.undoTargets().isEmpty())
                .toList();
    }

    private static boolean createsAccount(Entry change) {
        return change.acts().stream()
                .anyMatch(
                        act -> act.kind() == Act.Kind.CREATE && Subjects.of(act).getFirst() instanceof Subject.User);
    }

    private Entry withoutExempt(Entry change) {
        return change.withStarted(
                change.progress().started(),
                change.interruptions().stream()
                        .filter(one -> !exempt.contains(
                                List.of(one.member().host(), one.member().unit())))
                        .toList());
    }

    private static void addLines(List<Line> lines, List<Entry> changes, Map<Long, List<Act>> acts) {
        changes.reversed().forEach(change -> addLine(lines, change, acts.getOrDefault(change.id(), List.of())));
    }

    private static void addLine(List<Line> lines, Entry change, List<Act> acts) {
        if (!acts.isEmpty()) {
            lines.add(Line.acts(change, acts));
        }
    }
}
