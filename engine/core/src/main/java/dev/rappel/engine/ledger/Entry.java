package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One attempt to change a host, of which at least one act has started.
 *
 * @param id increases in the order in which entries start, across resumes
 * @param batch the index in {@link Ledger#batches} of the batch that made the change, or {@link #UNKNOWN_BATCH}
 */
public record Entry(long id, Place place, Invocation invocation, int batch, Intent intent, Progress progress) {
    public static final int UNKNOWN_BATCH = -1;

    /**
     * What was journalled before the first act.
     *
     * @param acts all acts of the change, in order
     * @param sideEffects whether they may do more than they declare
     * @param checkpoint what the service guards recorded right before, by service; absent if an earlier entry's holds
     */
    public record Intent(List<Act> acts, Undo undo, boolean sideEffects, Optional<Value.MapValue> checkpoint) {
        public Intent {
            acts = List.copyOf(acts);
        }
    }

    /**
     * What has happened since.
     *
     * @param started how many of the acts have started
     * @param done what the acts returned; present once the last of them has ended. A rollback keeps it only if the
     *     change was done
     * @param watch empty until a service was seen to run with the change
     */
    public record Progress(
            int started,
            State state,
            Optional<Value.MapValue> done,
            List<Interruption> interruptions,
            Set<Mark> marks,
            Optional<ServiceWatch> watch) {
        public static final Progress NONE = new Progress(0, State.STARTED, Optional.empty(), List.of(), Set.of());

        public Progress {
            interruptions = List.copyOf(interruptions);
            marks = Set.copyOf(marks);
        }

        public Progress(
                int started,
                State state,
                Optional<Value.MapValue> done,
                List<Interruption> interruptions,
                Set<Mark> marks) {
            this(started, state, done, interruptions, marks, Optional.empty());
        }
    }

    /** The life cycle of an entry. It only moves forward, until the {@link Settlement} of a run. */
    public enum State {
        STARTED,
        /** Its last act has ended, or a resumed run has found nothing left to do. */
        DONE,
        /** One of its acts has failed, or its verification, or a condition of its task. */
        FAILED,
        /** Its first undo step has started. */
        REVERTING,
        /** Its undo steps have run. */
        RESTORED,
        /** The services that it had interrupted have been restarted too. */
        RESTARTED,
        /** The host was observed to be as before. */
        VERIFIED;

        public boolean hasReached(State other) {
            return compareTo(other) >= 0;
        }
    }

    /** Something that was seen or decided about an entry, in whatever state it is. */
    public enum Mark {
        /** Its module's guard allowed it on the condition that other hosts stay up. */
        EXCLUSIVE,
        /** The host became unreachable during it. */
        LOST,
        /** It is a command whose end was not seen, although its state has moved on. */
        CUT_OFF,
        /** Its task declared that it changed nothing. */
        REPORTED_UNCHANGED,
        /** Its task tolerated its failure, and therefore notified no handler. */
        TOLERATED,
        /** An interrupted member was seen to be back right after it. */
        MEMBER_RETURNED,
        /** It started or restarted a service, which a guard or a probe then saw serve. */
        SERVED,
        /** It started after a service had been seen to serve with the play's changes. */
        AFTER_SERVING,
        /** Its host has finished the play, or another host that has finished relies on it. */
        COMMITTED,
        /** It belongs to a hook, or to an {@code always} that followed a failure, and is never reverted. */
        PERMANENT,
        /** It belongs to a hook, and its host has finished both. */
        HOOKS_CLOSED,
        /** It rests on work that has since been reverted or redone, so a resumed run repeats it. */
        OUTDATED,
        /** The operator has said that it need not run again. */
        DECLARED_DONE,
        /** Its host has failed or was lost afterwards, so it has yet to pass a soak. */
        UNSOAKED,
        /**
         * Its edit is gone, through a later task or a change of leader. It becomes {@link #OUTDATED} only when the run
         * has ended with that failure, so that a kill alone repeats no command.
         */
        SUSPECT
    }

    public String on() {
        return invocation.on();
    }

    public boolean isInHook() {
        return invocation.has(Invocation.Trait.HOOK);
    }

    public Undo undo() {
        return intent.undo();
    }

    public State state() {
        return progress.state();
    }

    /** Whether it has succeeded, even if it has been reverted since. */
    public boolean hasSucceeded() {
        return state() == State.DONE || (isReverting() && progress.done().isPresent());
    }

    /** Whether it acts on everything that another change acts on. */
    public boolean coversSubjectsOf(Entry other) {
        List<String> subjects = acts().stream().map(Act::subject).toList();
        return invocation().sharesMachine(other.invocation())
                && other.acts().stream().map(Act::subject).allMatch(subjects::contains);
    }

    /** Whether its rollback has begun, or ended. */
    public boolean isReverting() {
        return state().hasReached(State.REVERTING);
    }

    public List<Interruption> interruptions() {
        return progress.interruptions();
    }

    public Optional<ServiceWatch> watch() {
        return progress.watch().filter(watch -> !watch.expired());
    }

    /** Returns how its services were last seen to run with it, even if the run has paused or ended since. */
    public Optional<ServiceWatch> lastSeen() {
        return progress.watch().filter(watch -> !watch.restored());
    }

    public boolean has(Mark mark) {
        return progress.marks().contains(mark);
    }

    /** Returns the modifying acts that have started. */
    public List<Act> acts() {
        return intent.acts().subList(0, progress.started()).stream()
                .filter(act -> act.kind().changes())
                .toList();
    }

    /** Whether it belongs to its host's open transaction, which a failure rolls back. */
    public boolean isOpen() {
        return !has(Mark.COMMITTED) && !has(Mark.PERMANENT) && !onlyRead();
    }

    /**
     * Whether this change belongs to the current run, or to a killed run that it continues. A run that fails or succeeds
     * unpins all batches, so this is false for the changes that it has left behind.
     *
     * @param batches all batches of the ledger, which {@link #batch} indexes
     */
    public boolean isPinnedIn(List<Ledger.Batch> batches) {
        return batch != UNKNOWN_BATCH && batches.get(batch).pinned();
    }

    /** Whether its effects may still be on the host. */
    public boolean isInEffect() {
        return state() != State.VERIFIED;
    }

    /** Whether its undo steps have run, and their result was verified. */
    boolean isUndone() {
        return !isInEffect() && undo() instanceof Undo.Steps;
    }

    /** Whether it is a command whose task declared that it changed nothing. */
    public boolean onlyRead() {
        return has(Mark.REPORTED_UNCHANGED)
                && undo() instanceof Undo.Impossible
                && !disrupts()
                && !hasUndeclaredInterruption();
    }

    /** Whether it is a command with {@code changed_when: false} that has ended with a failure. */
    public boolean isFailedCheck() {
        return invocation.has(Invocation.Trait.NEVER_REPORTS_CHANGE)
                && undo() instanceof Undo.Impossible
                && state() == State.FAILED
                && !has(Mark.LOST)
                && !disrupts();
    }

    /** Whether its task reports it as a change, and so notifies its handlers. */
    public boolean reportsChange() {
        return !has(Mark.REPORTED_UNCHANGED) && !has(Mark.TOLERATED);
    }

    public boolean isIrreversible() {
        return undo() instanceof Undo.Impossible;
    }

    /** Whether it is irreversible and has finished. The effects of one that has not are unknown. */
    public boolean isIrrevocablyDone() {
        return isIrreversible() && state() == State.DONE && !onlyRead();
    }

    /** Returns the entries without the failed attempts of commands that have succeeded since. */
    public static List<Entry> withoutRetriedCommands(List<Entry> entries) {
        Map<List<Object>, Long> succeeded = entries.stream()
                .filter(entry -> entry.isCommand() && entry.hasSucceeded())
                .collect(Collectors.toMap(Entry::commandKey, Entry::id, Math::max));
        return entries.stream()
                .filter(entry -> !entry.isCommand()
                        || entry.hasSucceeded()
                        || succeeded.getOrDefault(entry.commandKey(), Long.MIN_VALUE) < entry.id())
                .toList();
    }

    private List<Object> commandKey() {
        return List.of(place, on(), invocation.arguments());
    }

    public boolean hasSideEffects() {
        return intent.sideEffects();
    }

    /** Whether it ran a program that may have written any file, such as a command or a package script. */
    public boolean ranProgram() {
        return hasSideEffects() && acts().stream().noneMatch(Entry::isServiceControl);
    }

    /** Whether it is a command, of which only the operator can know that it need not run again. */
    public boolean isCommand() {
        return hasSideEffects() && isIrreversible();
    }

    /** Whether it is a command of which nobody knows whether it has taken effect, and that a resumed run would run again. */
    public boolean hasUnknownOutcome() {
        boolean isSettled = hasSucceeded() || has(Mark.DECLARED_DONE) || has(Mark.HOOKS_CLOSED);
        return isCommand() && !isSettled && (state() == State.STARTED || has(Mark.CUT_OFF));
    }

    /** Whether it is a command that was recognized to do nothing but control services or reboot. */
    public boolean onlyControlsServices() {
        return invocation.has(Invocation.Trait.ONLY_CONTROLS_SERVICES);
    }

    public boolean disrupts() {
        return acts().stream().anyMatch(Act::disrupts);
    }

    /** Whether its module's guard must allow its rollback while the other hosts stay up. */
    public boolean isGuarded() {
        return has(Mark.EXCLUSIVE) && disrupts();
    }

    /** Whether it stops, starts, restarts or reloads a service. */
    public boolean controlsService() {
        return acts().stream().anyMatch(act -> act.disrupts() || isServiceControl(act));
    }

    /** Whether it makes a service read its files: a start, a restart or a reload. */
    public boolean loadsService() {
        return acts().stream().anyMatch(Entry::loadsService);
    }

    public static boolean loadsService(Act act) {
        return act.startsService() || ((act.disrupts() || act.kind() == Act.Kind.INTERRUPT) && !stopsService(act));
    }

    public static boolean stopsService(Act act) {
        return act.effects(Disruption.class).anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING);
    }

    public static boolean isServiceControl(Act act) {
        return act.kind() == Act.Kind.INTERRUPT || act.startsService();
    }

    /** Whether an act may modify something that a service picks up only when it is restarted or reloaded. */
    public static boolean requiresRestart(Act act) {
        return act.kind().changes()
                && act.kind() != Act.Kind.INTERRUPT
                && !act.steps().isEmpty();
    }

    /** Whether it interrupted a service or the host. */
    public boolean interrupts() {
        return acts().stream().anyMatch(act -> act.kind() == Act.Kind.INTERRUPT);
    }

    public boolean leavesMemberDown() {
        return interruptions().stream().anyMatch(Interruption::down);
    }

    /** Whether it may have taken down a member without declaring it. */
    public boolean hasUndeclaredInterruption() {
        return interruptions().stream().anyMatch(Interruption::undeclared);
    }

    /** Returns the steps that restore what it changed, without the inspections. */
    public List<Step> undoSteps() {
        return steps().filter(step -> !UndoInspection.isInspection(step)).toList();
    }

    public List<Step> inspections() {
        return steps().filter(UndoInspection::isInspection).toList();
    }

    public Stream<Step> steps() {
        return undo() instanceof Undo.Steps steps ? steps.steps().stream() : Stream.empty();
    }

    /** Returns the steps that follow the restoration of the host's files, such as restarting a service. */
    public List<Step> restartSteps() {
        return undo() instanceof Undo.Steps steps ? steps.then() : List.of();
    }

    /** Returns what its rollback stops or restarts. A reboot is not reverted. */
    public List<Disruption.Target> undoTargets() {
        if (!(undo() instanceof Undo.Steps)) {
            return List.of();
        }
        if (invocation.has(Invocation.Trait.UNKNOWN_EFFECTS)) {
            return controlsService() ? List.of(new Disruption.WholeHost()) : List.of();
        }
        return acts().stream()
                .flatMap(act -> Stream.concat(
                        act.effects(Disruption.class)
                                .filter(disruption -> disruption.extent() != Disruption.Extent.OUTAGE)
                                .map(Disruption::target),
                        act.effects(ServiceStart.class).map(ServiceStart::target)))
                .filter(target -> !(target instanceof Disruption.WholeHost))
                .distinct()
                .toList();
    }

    /** Whether it reloads a service, and neither starts nor interrupts one in any other way. */
    public boolean onlyReloads() {
        List<Act> controlling = acts().stream()
                .filter(act -> act.disrupts()
                        || act.effects(ServiceStart.class).findAny().isPresent())
                .toList();
        return !controlling.isEmpty() && controlling.stream().allMatch(Act::reloadsService);
    }

    /** Summarizes the started acts in one line. */
    public String line() {
        return line(place.title(), acts()) + (has(Mark.LOST) ? " (may be partially applied or still running)" : "");
    }

    /** Formats a task and its started acts as one line. */
    public static String line(String title, List<Act> started) {
        return started.stream().map(Act::line).distinct().collect(Collectors.joining("; ", "\"" + title + "\": ", ""));
    }

    public Entry at(Place other) {
        return new Entry(id, other, invocation, batch, intent, progress);
    }

    public Entry with(Invocation other) {
        return new Entry(id, place, other, batch, intent, progress);
    }

    /** Returns a copy for a rollback, which takes it to have performed these acts and to have this undo. */
    public Entry revertedBy(List<Act> acts, List<Step> steps, List<Step> then) {
        Intent other = new Intent(acts, new Undo.Steps(steps, then), intent.sideEffects(), intent.checkpoint());
        return new Entry(id, place, invocation, batch, other, progress).withStarted(acts.size(), interruptions());
    }

    public Entry withStarted(int count, List<Interruption> members) {
        return with(new Progress(count, state(), progress.done(), members, progress.marks(), progress.watch()));
    }

    public Entry withDone(Value.MapValue done) {
        return with(new Progress(
                progress.started(),
                State.DONE,
                Optional.of(done),
                interruptions(),
                progress.marks(),
                progress.watch()));
    }

    public Entry with(State other) {
        // The states of a rollback replace DONE and FAILED, so from then on only `done` shows whether the change had
        // succeeded. It is set for a change that succeeded without a result, and dropped for one that failed after its
        // last act had returned.
        Optional<Value.MapValue> done = other.hasReached(State.REVERTING)
                ? progress.done().or(() -> Optional.of(ModuleCall.nothing())).filter(_ -> hasSucceeded())
                : progress.done();
        Entry moved = with(
                new Progress(progress.started(), other, done, interruptions(), progress.marks(), progress.watch()));
        return isCommand() && state() == State.STARTED && moved.isReverting() ? moved.with(Mark.CUT_OFF) : moved;
    }

    public Entry withWatch(Optional<ServiceWatch> other) {
        return with(
                new Progress(progress.started(), state(), progress.done(), interruptions(), progress.marks(), other));
    }

    public Entry withExpiredWatch() {
        return withWatch(lastSeen().map(watch -> new ServiceWatch(watch.services(), watch.nextEntry(), false, true)));
    }

    public Entry with(Mark mark) {
        return withMarks(Stream.concat(progress.marks().stream(), Stream.of(mark)));
    }

    public Entry without(Mark mark) {
        return withMarks(progress.marks().stream().filter(other -> other != mark));
    }

    private Entry withMarks(Stream<Mark> marks) {
        return with(new Progress(
                progress.started(),
                state(),
                progress.done(),
                interruptions(),
                marks.collect(Collectors.toSet()),
                progress.watch()));
    }

    private Entry with(Progress other) {
        return new Entry(id, place, invocation, batch, intent, other);
    }
}
