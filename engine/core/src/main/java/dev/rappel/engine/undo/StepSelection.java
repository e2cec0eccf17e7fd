package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndoForecast;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.UnitRules.Goal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the recorded undo steps of one change, given the decisions about its subjects and units. */
record StepSelection(Entry change, SequencedSet<Subject> subjects, SubjectDecisions decisions, UnitDecisions units) {
    /**
     * Returns the subjects whose undo steps must not run.
     *
     * <p>The steps of a subject that is already as before only clean up, so they do run if it has one change. With
     * several changes, the steps of a newer one would bring back what an older one has written.
     */
    private Set<Subject> omitted() {
        return subjects.stream()
                .filter(subject -> action(subject) == Action.NOTHING
                        ? decisions.history(subject).orElseThrow().changes().size() > 1
                        : action(subject).omitsSteps())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Action action(Subject subject) {
        return decisions.of(subject).action();
    }

    /** Whether none of its steps can run without touching a subject or a unit that must stay as it is. */
    boolean staysWhole() {
        Set<Subject> omitted = omitted();
        boolean separable = omitted.size() < subjects.size()
                && (change.steps().anyMatch(step -> UndoInspection.mentions(step, UndoInspection.SKIP))
                        || omitted.stream()
                                .allMatch(subject -> change.steps()
                                        .anyMatch(step -> UndoInspection.names(step, subject.text()::equals))));
        return skipsUnit() || (!omitted.isEmpty() && !separable);
    }

    /** Whether a later {@code undo} can still revert what stays. */
    boolean isSkipped() {
        return skipsUnit() || subjects.stream().anyMatch(subject -> action(subject) == Action.SKIP);
    }

    private boolean skipsUnit() {
        return !change.restartSteps().isEmpty()
                && Subjects.units(change).stream()
                        .anyMatch(name -> units.is(
                                name, unit -> unit.goal() == Goal.SKIPPED || unit.goal() == Goal.WITHOUT_UNIT_FILE));
    }

    /** Returns the subjects that stay only because the change {@link #staysWhole}. */
    List<Subject> bystanders() {
        return subjects.stream()
                .filter(subject -> !action(subject).omitsSteps() && !(subject instanceof Subject.Unit && skipsUnit()))
                .toList();
    }

    /** Returns the change with only the steps that run, which are told what to leave alone and what to save. */
    Entry selected() {
        Set<Subject> omitted = omitted();
        String overwritten = lines(subjects.stream().filter(subject -> action(subject) == Action.OVERWRITE));
        String skipped = lines(omitted.stream());
        UnaryOperator<List<Step>> select = all -> omitted.isEmpty() && overwritten.isEmpty()
                ? all
                : all.stream()
                        .filter(step -> !UndoInspection.names(
                                step,
                                name -> omitted.contains(Subject.parse(name).withoutContents())))
                        .map(step -> UndoInspection.bind(step, UndoInspection.SKIP, skipped))
                        .map(step -> UndoInspection.bind(step, UndoInspection.OVERWRITE, overwritten))
                        .toList();
        return change.revertedBy(
                change.acts(), select.apply(change.steps().toList()), select.apply(change.restartSteps()));
    }

    private static String lines(Stream<Subject> subjects) {
        return subjects.map(Subject::text).collect(Collectors.joining("\n"));
    }

    /** Returns what the plan shows for one of the two phases: restoring, or restarting after all has been restored. */
    List<Act> shown(Entry.State phase) {
        return change.acts().reversed().stream()
                .filter(act -> phaseOf(act) == phase && !change.state().hasReached(phase))
                .flatMap(act -> ReversedActs.of(
                        act,
                        subject -> isShown(act, subject),
                        name -> units.is(name, UnitDecisions.UnitDecision::isDown),
                        isExtraction(act))
                        .stream())
                .toList();
    }

    /** A new user is deleted only after its services have stopped. */
    private Entry.State phaseOf(Act act) {
        boolean late = change.undoSteps().isEmpty()
                || Entry.isServiceControl(act)
                || (act.kind() == Act.Kind.CREATE && Subjects.of(act).getFirst() instanceof Subject.User);
        return late && !change.restartSteps().isEmpty() ? Entry.State.RESTARTED : Entry.State.RESTORED;
    }

    private boolean isShown(Act act, Subject subject) {
        // What was unpacked into a directory is removed even if the directory stays.
        boolean stays = action(subject) == Action.KEEP
                && !(decisions.of(subject).reason() == Decision.Reason.GAINED_CONTENT && act.kind() == Act.Kind.CHANGE);
        return decisions
                        .history(subject)
                        .filter(history -> !history.wasRestored())
                        .isPresent()
                && !action(subject).omitsSteps()
                && !stays;
    }

    private boolean isExtraction(Act act) {
        return Subjects.of(act).stream()
                .flatMap(subject -> decisions.history(subject).stream())
                .anyMatch(history ->
                        !history.forecast(change, UndoForecast.Kind.REMOVES).isEmpty());
    }
}
