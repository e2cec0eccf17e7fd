package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.CallHistory.Fact;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up what the ledger of an earlier run says about the tasks of a playbook. Thread-safe. */
final class ResumedTasks {
    private record HostTask(String host, int play, int task) {
        static HostTask of(Place place) {
            return new HostTask(place.host(), place.play(), place.task());
        }
    }

    private final IdentityHashMap<Task, TaskIndex> positions = new IdentityHashMap<>();
    private final List<List<List<TaskIndex>>> followed = new ArrayList<>();
    private final Set<Place> needed;
    private final List<Play> plays;
    private final Ledger ledger;
    private final Map<String, List<Entry>> entriesByHost;

    /** The hooks have a history of their own, because they run between the other tasks and not after them. */
    private final Map<String, List<Entry>> hookEntriesByHost;

    private final Map<TaskIndex, List<Entry>> entriesByTask;
    private final Map<HostTask, List<TaskOutcome>> outcomes;
    private final Map<String, List<Ledger.Phase>> phases;
    private final List<InheritedChange> cutOff;
    private final Map<String, List<InheritedChange>> inheritedByHost;

    /** The tasks in which a killed run has changed a host, in the order of the playbook. */
    private final List<TaskIndex> pinnedTasks;

    /** The last play that has run a command or interrupted a service, or -1. */
    private final int lastPlayWithSideEffects;

    /**
     * @param ledger aligned with the plays
     * @param needed the result of {@link SkippedCall#needed}
     */
    ResumedTasks(List<Play> plays, Ledger ledger, Set<Place> needed) {
        this.needed = Set.copyOf(needed);
        this.plays = List.copyOf(plays);
        this.ledger = ledger;
        List<Entry> inEffect = ledger.entries().stream()
                .filter(entry -> entry.isInEffect() && !entry.isInHook())
                .toList();
        this.hookEntriesByHost = ledger.entries().stream()
                .filter(entry -> entry.isInHook() && !entry.has(Entry.Mark.HOOKS_CLOSED))
                .collect(Collectors.groupingBy(entry -> entry.place().host()));
        this.entriesByHost = inEffect.stream()
                .collect(Collectors.groupingBy(entry -> entry.place().host()));
        this.entriesByTask = inEffect.stream()
                .collect(Collectors.groupingBy(entry -> entry.place().taskIndex()));
        this.pinnedTasks = inEffect.stream()
                .filter(ledger::isPinned)
                .map(entry -> entry.place().taskIndex())
                .distinct()
                .sorted()
                .toList();
        this.lastPlayWithSideEffects = inEffect.stream()
                .filter(entry -> (entry.ranProgram() && !entry.onlyRead()) || entry.interrupts())
                .mapToInt(entry -> entry.place().play())
                .max()
                .orElse(-1);
        this.outcomes =
                ledger.outcomes().stream().collect(Collectors.groupingBy(outcome -> HostTask.of(outcome.place())));
        this.phases = ledger.phases().stream().collect(Collectors.groupingBy(Ledger.Phase::host));
        this.cutOff = ledger.cutOffCommands();
        this.inheritedByHost = ledger.inherited().stream().collect(Collectors.groupingBy(InheritedChange::host));
        boolean hasHistory = ledger.isResumed() || !ledger.inherited().isEmpty();
        ChangeFlow flow = new ChangeFlow();
        for (int play = 0; play < plays.size() && hasHistory; play++) {
            followed.add(flow.add(plays.get(play)));
            List<Task> tasks = plays.get(play).tasks();
            for (int task = 0; task < tasks.size(); task++) {
                positions.put(tasks.get(task), new TaskIndex(play, task));
            }
        }
    }

    Ledger ledger() {
        return ledger;
    }

    private List<Entry> entriesBeside(Task task, String host) {
        return (task.hook().isPresent() ? hookEntriesByHost : entriesByHost).getOrDefault(host, List.of());
    }

    private List<Entry> entries(TaskIndex position, String host) {
        return entriesBeside(plays.get(position.play()).tasks().get(position.task()), host).stream()
                .filter(entry -> entry.place().isInTask(position.play(), position.task()))
                .toList();
    }

    /** Whether a task has changed a host, so that its handlers are notified even if it is skipped now. */
    boolean hasChanged(Task task, String host) {
        return entries(task, host).stream().anyMatch(Entry::reportsChange)
                || !inherited(task, host, InheritedChange.Role.TRIGGER).isEmpty();
    }

    List<Entry> inherited(Task task, String host, InheritedChange.Role role) {
        TaskIndex position = positions.get(task);
        return inheritedByHost.getOrDefault(host, List.of()).stream()
                .filter(change -> change.role() == role
                        && change.entry().place().taskIndex().equals(position))
                .map(InheritedChange::entry)
                .toList();
    }

    /** A {@code run_once} task may have been cut off on another host than the one that runs it now. */
    List<InheritedChange> cutOffCommands(Task task, String host) {
        TaskIndex position = positions.get(task);
        return cutOff.stream()
                .filter(change -> change.entry().place().taskIndex().equals(position))
                .filter(change -> change.host().equals(host) || (task.runOnce() && !isRepeatedSince(change)))
                .toList();
    }

    private boolean isRepeatedSince(InheritedChange change) {
        boolean isOwn = change.origin().equals(ledger.origin());
        return entriesByTask.getOrDefault(change.entry().place().taskIndex(), List.of()).stream()
                .anyMatch(other -> !isOwn || other.id() > change.entry().id());
    }

    /** Returns the history of a call that another run has finished, or that the operator has declared done there. */
    private Optional<CallHistory> ofOtherRun(Task task, Place place, CallResolution.Ready<?, ?> call) {
        for (Entry done : ofItem(
                inherited(task, place.host(), InheritedChange.Role.CUT_OFF), call, Entry::place, Entry::invocation)) {
            if (done.has(Entry.Mark.DECLARED_DONE)) {
                Value.MapValue result = RegisteredResultBuilder.of(ModuleCall.nothing(), true);
                return Optional.of(CallHistory.ofOtherRun(done, result, List.of()));
            }
        }
        List<Entry> finished = inherited(task, place.host(), InheritedChange.Role.FINISHED_FOLLOW_UP);
        return ofItem(finished, call, Entry::place, Entry::invocation).stream()
                .findFirst()
                .map(done -> CallHistory.ofOtherRun(
                        done, RegisteredResultBuilder.skipped(task, "an earlier run has run it"), follows(task)));
    }

    List<Entry> entries(Task task, String host) {
        TaskIndex position = positions.get(task);
        return position == null ? List.of() : entries(position, host);
    }

    /** Returns the tasks whose changes make a task run. */
    List<TaskIndex> follows(Task task) {
        TaskIndex position = positions.get(task);
        return position == null ? List.of() : followed.get(position.play()).get(position.task());
    }

    CallHistory of(Task task, String host, CallResolution.Ready<?, ?> call) {
        TaskIndex position = positions.get(task);
        if (position == null || startsOver(task, position, host)) {
            return CallHistory.NONE;
        }
        Place place =
                new Place(position.play(), position.task(), call.identity().iteration(), host, "");
        List<Entry> attempts = ofItem(entries(position, host), call, Entry::place, Entry::invocation);
        Optional<CallHistory> ofOtherRun = attempts.isEmpty() ? ofOtherRun(task, place, call) : Optional.empty();
        if (ofOtherRun.isPresent()) {
            return ofOtherRun.get();
        }
        Optional<Entry> finished = attempts.reversed().stream()
                .findFirst()
                .filter(entry -> isFinished(entry, task, call) && !call.module().repeatsOnResume());
        List<TaskOutcome> ofTask = outcomes.getOrDefault(HostTask.of(place), List.of());
        Optional<TaskOutcome> ended = ofItem(ofTask, call, TaskOutcome::place, TaskOutcome::invocation).stream()
                .filter(found -> call.identity().hasSameArguments(found.invocation(), call.on()))
                .findFirst();
        Set<Fact> facts =
                facts(place, ended, finished.filter(_ -> task.register().isPresent()));
        boolean resultNeeded = facts.contains(Fact.RESULT_NEEDED);
        long redone = finished.map(this::lastRedoBefore).orElse(-1L);
        List<Entry> later = entriesBeside(task, host).stream()
                .filter(entry -> entry.id() > redone)
                .filter(entry -> place.isBefore(entry.place()) && entry.on().equals(call.on()))
                .filter(entry -> !entry.has(Entry.Mark.OUTDATED) && !attempts.contains(entry))
                .toList();
        return new CallHistory(
                attempts,
                finished.filter(_ -> !resultNeeded),
                ended.filter(found -> found.failed().isPresent()
                        || (facts.contains(Fact.RESULT_LOST) ? !resultNeeded : isReplayable(found, attempts, call))),
                needed.contains(place) ? List.of() : later,
                finished.isEmpty() ? List.of() : follows(task),
                ledger.batches()
                        .subList(0, finished.map(entry -> entry.batch() + 1).orElse(0)),
                facts);
    }

    /** Once the second hook has begun, another interruption needs all of the first. */
    private boolean startsOver(Task task, TaskIndex position, String host) {
        return task.hook().equals(Optional.of(Hook.BEFORE))
                && ledger.openHooks(position.play(), host)
                        .filter(open -> open.stage() == OpenHooks.Stage.AFTER_BEGUN)
                        .isPresent();
    }

    /**
     * Returns the ID of the last change with which an earlier task has overwritten a finished change, or -1.
     *
     * <p>For example, task 1 copies a file and task 2 edits it. A resumed run repairs drift by copying the file again,
     * and is killed before it repeats task 2. Changes from before that copy cannot explain why the edit is missing.
     */
    private long lastRedoBefore(Entry finished) {
        return entriesByHost.getOrDefault(finished.place().host(), List.of()).stream()
                .filter(entry -> entry.id() > finished.id() && entry.place().isBefore(finished.place()))
                .filter(entry -> entry.undo() instanceof Undo.Steps && entry.coversSubjectsOf(finished))
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
    }

    /** @param registered the finished change, if its task registers the result */
    private Set<Fact> facts(Place place, Optional<TaskOutcome> ended, Optional<Entry> registered) {
        List<Entry> own = entriesByHost.getOrDefault(place.host(), List.of());
        List<Entry> inPlay = own.stream()
                .filter(entry -> entry.place().play() == place.play())
                .toList();
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        if (isAtEndOf(own.stream().filter(Entry::isOpen).toList(), place)
                || (ended.isEmpty() && followsKilledChange(place))) {
            facts.add(Fact.FOLLOWS_KILL);
        }
        if (inPlay.stream().noneMatch(Entry::isOpen)) {
            facts.add(Fact.PLAY_FINISHED);
            if (!inPlay.isEmpty()) {
                facts.add(Fact.TURN_FINISHED);
            }
            if (place.play() < lastPlayWithSideEffects
                    && inPlay.stream()
                            .anyMatch(
                                    entry -> !entry.onlyRead() && entry.place().isBefore(place))) {
                facts.add(Fact.PLAY_SUPERSEDED);
            }
        }
        if (registered
                .flatMap(entry -> entry.progress().done())
                .filter(StoredValues::isIncomplete)
                .isPresent()) {
            facts.add(Fact.RESULT_LOST);
            if (ended.isEmpty() || needed.contains(place)) {
                facts.add(Fact.RESULT_NEEDED);
            }
        }
        return facts;
    }

    /** Whether a killed run has made the host's last open change in this play, at or before this place. */
    private boolean isAtEndOf(List<Entry> open, Place place) {
        return !open.isEmpty()
                && ledger.isPinned(open.getLast())
                && open.getLast().place().play() == place.play()
                && !place.isBefore(open.getLast().place());
    }

    /** Whether the changes of a killed run begin at or before this task, and end in its play or an earlier one. */
    private boolean followsKilledChange(Place place) {
        return !pinnedTasks.isEmpty()
                && pinnedTasks.getLast().play() <= place.play()
                && pinnedTasks.getFirst().compareTo(place.taskIndex()) <= 0;
    }

    /** Selects the records of the call's loop item. An item with volatile content is recognized by its index. */
    private static <T> List<T> ofItem(
            List<T> records,
            CallResolution.Ready<?, ?> call,
            Function<T, Place> place,
            Function<T, Invocation> invocation) {
        CallIdentity identity = call.identity();
        List<T> same = records.stream()
                .filter(one -> identity.hasSameItem(place.apply(one), invocation.apply(one)))
                .toList();
        return !same.isEmpty()
                ? same
                : records.stream()
                        .filter(one -> place.apply(one).iteration() == identity.iteration()
                                && identity.hasSameArguments(invocation.apply(one), call.on()))
                        .toList();
    }

    private static boolean isFinished(Entry entry, Task task, CallResolution.Ready<?, ?> call) {
        if (entry.progress().done().isEmpty()
                || entry.has(Entry.Mark.OUTDATED)
                || entry.isReverting()
                || !call.identity().hasSameArguments(entry.invocation(), call.on())) {
            return false;
        }
        // Without a digest, only its name distinguishes one arbitrary command from another.
        return entry.invocation().arguments().isPresent()
                || entry.place().title().equals(call.title())
                || entry.place().title().equals(CallResolver.title(task, _ -> new NameBindings.Unknown()))
                || entry.interrupts()
                || !call.changesAnything(entry.acts());
    }

    private static boolean isReplayable(TaskOutcome outcome, List<Entry> attempts, CallResolution.Ready<?, ?> call) {
        return !call.module().repeatsOnResume()
                && outcome.isComplete()
                && attempts.reversed().stream().limit(1).noneMatch(entry -> entry.has(Entry.Mark.OUTDATED));
    }

    /**
     * Returns the hosts that completed a {@code run_once} task on behalf of this host, most recent first. A play with a
     * single batch runs it on behalf of all hosts, including those that were unreachable.
     */
    List<String> runOnceExecutors(Play play, Task task, String host) {
        TaskIndex position = positions.get(task);
        if (position == null || !task.runOnce()) {
            return List.of();
        }
        boolean singleBatch =
                !play.strategy().rolls() && play.strategy().partition().isEmpty();
        return entriesByTask.getOrDefault(position, List.of()).reversed().stream()
                .filter(entry -> entry.progress().done().isPresent() && !entry.has(Entry.Mark.OUTDATED))
                .filter(entry -> singleBatch || batchOf(entry).contains(host))
                .map(entry -> entry.place().host())
                .distinct()
                .filter(play.hosts()::contains)
                .toList();
    }

    private List<String> batchOf(Entry entry) {
        return entry.batch() == Entry.UNKNOWN_BATCH
                ? List.of(entry.place().host())
                : ledger.batches().get(entry.batch()).hosts();
    }

    /**
     * Returns the recorded result of the nearest task with the same module in the same play. That of a {@code run_once}
     * task may be from a host that has been left out since.
     */
    Optional<Value.MapValue> phase(Task task, String host) {
        TaskIndex position = positions.get(task);
        if (position == null) {
            return Optional.empty();
        }
        boolean shared = task.runOnce()
                && plays.get(position.play()).strategy().partition().isEmpty();
        return Stream.concat(Stream.of(host), ledger.leftOut().stream().filter(_ -> shared))
                .flatMap(executor -> phases.getOrDefault(executor, List.of()).reversed().stream())
                .filter(phase -> phase.play() == position.play()
                        && phase.module().equals(task.module().name()))
                .min(Comparator.comparingInt(phase -> Math.abs(phase.task() - position.task())))
                .map(Ledger.Phase::result);
    }
}
