package dev.rappel.engine.plan.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.plan.undo.Reversal.Line;
import dev.rappel.engine.plan.undo.SubjectRules.Action;
import dev.rappel.engine.plan.undo.UnitRules.Goal;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the decisions about subjects and units into a {@link Reversal}, whose means are the recorded undo steps. */
final class ReversalBuilder {
    /** The actions with which a subject's undo steps do not run. */
    private static final Set<Action> UNTOUCHED = Set.of(Action.NOTHING, Action.GIVE_UP, Action.SKIP);

    private final RollbackScope scope;
    private final boolean undo;

    /** The changes by ID, as they are to be reverted. */
    private final SortedMap<Long, Entry> changes = new TreeMap<>();

    private final List<Entry> stops = new ArrayList<>();
    private final List<Entry> restarts = new ArrayList<>();
    private final List<Entry> skipped = new ArrayList<>();
    private final Map<Long, List<Act>> restoreActs = new HashMap<>();
    private final Map<Long, List<Act>> restartActs = new HashMap<>();
    private final List<Line> notes = new ArrayList<>();
    private final SequencedMap<String, String> kept = new LinkedHashMap<>();
    private final List<Reversal.Expected> expected = new ArrayList<>();

    /** The machines and names of the units whose members need not serve afterwards. */
    private final Set<List<String>> exempt = new HashSet<>();

    ReversalBuilder(RollbackScope scope, boolean undo) {
        this.scope = scope;
        this.undo = undo;
    }

    void note(Entry change, String text) {
        notes.add(Line.note(change, text));
    }

    void block(Entry change, String why, String help) {
        notes.add(Line.blocked(change, why, help));
    }

    private void keep(Entry change, String subject, String why) {
        if (kept.putIfAbsent(subject, why) == null) {
            note(change, "stays: " + subject + " " + why);
        }
    }

    void expect(Reversal.Expected expectation) {
        expected.add(expectation);
    }

    void add(MachineStates states, SubjectRules subjects, UnitRules units) {
        for (Entry change : states.changes()) {
            if (change.undo() instanceof Undo.Steps && change.isInEffect()) {
                check(change, states, subjects);
                revert(change, subjects, units);
            } else if (!change.isIrreversible()) {
                changes.put(change.id(), change);
            }
        }
        units.units().forEach(unit -> restore(unit, states, units));
        mergeRestarts(states);
        Entry first = states.changes().getFirst();
        states.at(HostRecord.Moment.PRUNED).keySet().stream()
                .sorted()
                .filter(secret -> states.changes().stream()
                        .flatMap(change -> Subjects.of(change).stream())
                        .anyMatch(subject -> secret.startsWith(subject + "/")))
                .forEach(secret -> keep(first, secret, SubjectRules.SECRET_DELETED));
        if (undo && states.initial().isEmpty()) {
            note(
                    first,
                    "could not check which services ran before the run, nor whether modes and owners have changed since: the journal does not record it");
        }
    }

    private void check(Entry change, MachineStates states, SubjectRules subjects) {
        boolean skips = subjects.subjects(change).stream()
                .anyMatch(subject -> subjects.decision(subject).action() == Action.SKIP);
        Optional<String> unusable = undo
                        && change.invocation().has(Invocation.Trait.UNCHECKED_UNDO)
                        && !change.undoSteps().isEmpty()
                ? Optional.of("an older version of rappel made this change, and kept no backups for `undo`")
                : RollbackScope.whyUnrecorded(change, scope.reverted());
        unusable.or(() -> states.inspections(change).stream()
                        .filter(reply -> !reply.ok())
                        .findFirst()
                        .map(reply -> "cannot inspect the change: "
                                + StepRunner.failure("", reply).why()))
                .filter(_ -> !skips && !change.state().hasReached(Entry.State.RESTARTED))
                .ifPresent(why -> block(change, why, "revert this change with a playbook: " + change.line()));
        for (String subject : subjects.subjects(change)) {
            SubjectRules.Decision decision = subjects.decision(subject);
            String quoted = ShellWords.join(List.of(subject));
            String skip = "add --skip " + quoted + " to leave it as it is";
            switch (subjects.isLast(change, subject) ? decision.action() : Action.NOTHING) {
                case CONFLICT ->
                    block(
                            change,
                            subject + " " + decision.why(),
                            skip + ", or --overwrite " + quoted + " to save and revert it");
                case OBSTACLE -> block(change, subject + " " + decision.why(), skip);
                case KEEP, GIVE_UP, SKIP -> keep(change, subject, decision.why());
                case OVERWRITE -> note(change, subject + " " + decision.why() + "; it is saved before it is reverted");
                case REVERT ->
                    Optional.of(
                                    isNewHome(change, subject, states)
                                            ? "stays if it holds more than the run has put there"
                                            : decision.why())
                            .filter(why -> !why.isEmpty())
                            .ifPresent(why -> note(change, subject + ": " + why));
                case NOTHING -> {}
            }
        }
    }

    /** Selects the steps of a change. One that cannot be reverted without touching a skipped subject stays whole. */
    private void revert(Entry change, SubjectRules rules, UnitRules units) {
        List<String> subjects = rules.subjects(change);
        Map<Boolean, List<String>> untouched = subjects.stream()
                .collect(Collectors.partitioningBy(
                        subject -> UNTOUCHED.contains(rules.decision(subject).action())));
        // The steps of a subject that needs nothing only clean up, unless they would redo an older change.
        Set<String> alone = untouched.getOrDefault(true, List.of()).stream()
                .filter(subject ->
                        rules.decision(subject).action() != Action.NOTHING || rules.hasSeveralChanges(subject))
                .collect(Collectors.toSet());
        List<Step> steps = change.steps().toList();
        boolean separable = alone.size() < subjects.size()
                && alone.stream()
                        .allMatch(subject -> steps.stream()
                                .anyMatch(step -> UndoInspection.names(step, subject::equals)
                                        || UndoInspection.mentions(step, UndoInspection.SKIP)));
        boolean skips =
                alone.stream().anyMatch(subject -> rules.decision(subject).action() == Action.SKIP);
        boolean skipsUnit = !change.restartSteps().isEmpty()
                && Subjects.units(change).stream().anyMatch(unit -> units.goal(units.canonical(unit)) == Goal.SKIPPED);
        if (skipsUnit || (!alone.isEmpty() && !separable)) {
            untouched
                    .getOrDefault(false, List.of())
                    .forEach(subject -> keep(change, subject, "was changed together with a subject that stays"));
            if (skips || skipsUnit) {
                skipped.add(change);
            } else {
                changes.put(change.id(), change.revertedBy(List.of(), List.of(), List.of()));
            }
            return;
        }
        String overwritten = subjects.stream()
                .filter(subject -> rules.decision(subject).action() == Action.OVERWRITE)
                .collect(Collectors.joining("\n"));
        UnaryOperator<List<Step>> select = all -> alone.isEmpty() && overwritten.isEmpty()
                ? all
                : all.stream()
                        .filter(step ->
                                !UndoInspection.names(step, name -> alone.contains(Subjects.withoutSlash(name))))
                        .map(step -> UndoInspection.bind(step, UndoInspection.SKIP, String.join("\n", alone)))
                        .map(step -> UndoInspection.bind(step, UndoInspection.OVERWRITE, overwritten))
                        .toList();
        changes.put(
                change.id(),
                change.revertedBy(change.acts(), select.apply(steps), select.apply(change.restartSteps())));
        for (Act act : change.acts().reversed()) {
            boolean late = !change.restartSteps().isEmpty()
                    && (change.undoSteps().isEmpty()
                            || Entry.isServiceControl(act)
                            || (act.kind() == Act.Kind.CREATE && act.subject().startsWith("user ")));
            if (!change.state().hasReached(late ? Entry.State.RESTARTED : Entry.State.RESTORED)) {
                ReversedActs.of(
                                act,
                                subject -> subjects.contains(subject)
                                        && !UNTOUCHED.contains(
                                                rules.decision(subject).action())
                                        && rules.decision(subject).action() != Action.KEEP,
                                unit -> units.isDown(units.canonical(unit)))
                        .ifPresent((late ? restartActs : restoreActs)
                                .computeIfAbsent(change.id(), _ -> new ArrayList<>())::add);
            }
        }
    }

    private void restore(String unit, MachineStates states, UnitRules units) {
        List<Entry> chain = units.chain(unit);
        Entry source = chain.isEmpty() ? states.changes().getFirst() : chain.getLast();
        List<Entry> recorded = chain.stream()
                .flatMap(change -> Stream.ofNullable(changes.get(change.id())))
                .filter(change -> !change.restartSteps().isEmpty())
                .toList();
        Goal goal = units.goal(unit);
        switch (goal) {
            case NOT_RUNNING, STOPPED_SINCE -> {
                if (goal == Goal.STOPPED_SINCE) {
                    keep(source, unit, "has been stopped since the run, and is not started");
                } else if (!units.isDown(unit)) {
                    stops.add(standIn(
                            source,
                            UnitRules.act(unit, "stop", ": it did not run before the run"),
                            List.of(UnitRules.step(unit, "stop")),
                            List.of()));
                }
                // Also stops it if a package's script has started it meanwhile.
                recorded.forEach(change -> replaceRestart(change, UnitRules.step(unit, "stop"), List.of()));
                if (recorded.isEmpty()
                        && chain.stream()
                                .anyMatch(change -> !Subjects.packages(change).isEmpty())) {
                    restarts.add(standIn(
                            source,
                            UnitRules.act(unit, "stop", " if its package starts it"),
                            List.of(),
                            List.of(UnitRules.step(unit, "stop"))));
                }
                exempt.add(List.of(states.on(), unit));
            }
            case RUNNING -> {
                String action = units.isDown(unit)
                        ? "start"
                        : !chain.isEmpty() && chain.stream().allMatch(UnitRules::onlyReloads) ? "reload" : "restart";
                Step step = UnitRules.step(unit, action.equals("start") ? "restart" : action);
                Act act = UnitRules.act(unit, action, chain.isEmpty() ? ": it ran before the run, and has failed" : "");
                boolean byProgram = chain.stream()
                        .anyMatch(program -> UnitRules.isProgram(program) && !UnitRules.onlyReloads(program));
                if (recorded.isEmpty()) {
                    if (chain.stream().allMatch(UnitRules::isProgram)
                            && (units.isDown(unit) || hasEditBefore(source))) {
                        restarts.add(standIn(source, act, List.of(), List.of(step)));
                    }
                } else if (recorded.getFirst().acts().stream().anyMatch(Act::startsService)
                        || (byProgram && recorded.stream().allMatch(Entry::onlyReloads))) {
                    // The recorded step would stop it, because something else had taken it down, or only reload it.
                    replaceRestart(recorded.getFirst(), step, List.of(act));
                }
            }
            case SKIPPED -> {
                keep(source, unit, "is skipped");
                exempt.add(List.of(states.on(), unit));
            }
            case AS_RECORDED -> {}
        }
    }

    /** The undo step of a new user compares the home directory with its skeleton, once the later changes are reverted. */
    private static boolean isNewHome(Entry change, String subject, MachineStates states) {
        return states.now(subject).get("type").equals("directory")
                && Subjects.of(change).stream().anyMatch(other -> other.startsWith("user "));
    }

    private boolean hasEditBefore(Entry load) {
        return changes.headMap(load.id()).values().stream()
                .anyMatch(change ->
                        change.on().equals(load.on()) && !change.undoSteps().isEmpty());
    }

    private static Entry standIn(Entry source, Act act, List<Step> steps, List<Step> then) {
        return new Entry(
                        source.id(),
                        source.place(),
                        source.invocation(),
                        source.batch(),
                        new Entry.Intent(List.of(act), new Undo.Steps(steps, then), false, Optional.empty()),
                        Entry.Progress.NONE)
                .withStarted(1, List.of());
    }

    private void replaceRestart(Entry change, Step step, List<Act> shown) {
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
                        List.of(step)));
        restartActs.put(change.id(), shown);
    }

    /** Of consecutive restarts of a unit by the same script, only the oldest runs: it knows the earliest state. */
    private void mergeRestarts(MachineStates states) {
        List<Entry> restarting = changes.values().stream()
                .filter(change -> change.on().equals(states.on())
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

    Reversal build() {
        List<Entry> reverted =
                changes.values().stream().map(this::withoutExempt).toList();
        Set<Entry> unrecorded = new HashSet<>(restarts);
        unrecorded.addAll(stops);
        // A later undo of what was skipped must restart the services again.
        reverted.stream()
                .filter(change -> undo
                        && !skipped.isEmpty()
                        && change.controlsService()
                        && change.steps().findAny().isEmpty())
                .forEach(unrecorded::add);

        List<Line> lines = new ArrayList<>();
        stops.reversed().forEach(stop -> addLine(lines, stop, stop.acts()));
        reverted.reversed().forEach(change -> addLine(lines, change, restoreActs.getOrDefault(change.id(), List.of())));
        reverted.reversed().forEach(change -> addLine(lines, change, restartActs.getOrDefault(change.id(), List.of())));
        restarts.forEach(restart -> addLine(lines, restart, restart.acts()));

        for (Entry change : scope.irreversible()) {
            lines.add(Line.note(change, "cannot be undone: " + ((Undo.Impossible) change.undo()).why()));
        }
        lines.addAll(notes);
        return new Reversal(
                new RollbackScope(
                        Stream.of(restarts.reversed(), reverted, stops)
                                .flatMap(List::stream)
                                .toList(),
                        Stream.concat(scope.kept().stream(), skipped.stream()).toList(),
                        scope.irreversible().stream().map(this::withoutExempt).toList(),
                        scope.pointOfNoReturn()),
                unrecorded,
                lines,
                kept,
                expected);
    }

    private Entry withoutExempt(Entry change) {
        return change.withStarted(
                change.progress().started(),
                change.interruptions().stream()
                        .filter(one -> !exempt.contains(
                                List.of(one.member().host(), one.member().unit())))
                        .toList());
    }

    private static void addLine(List<Line> lines, Entry change, List<Act> acts) {
        if (!acts.isEmpty()) {
            lines.add(Line.acts(change, acts));
        }
    }
}
