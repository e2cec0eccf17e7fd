package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Entry.Mark;
import dev.rappel.engine.ledger.Entry.State;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Invocation.Trait;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.PointOfNoReturn;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.ledger.SettledSafeguard;
import dev.rappel.engine.ledger.Settlement;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Folds events into a {@link Ledger}, in the same way during a run and from its journal, so a resumed run knows exactly
 * what the killed one knew. Thread-safe.
 */
public final class LedgerFold {
    private static final Set<String> STATUS_FIELDS = Set.of(ResultJudge.CHANGED, ResultJudge.FAILED, "skipped");

    /** Identifies a task iteration regardless of the order of its loop. */
    private record Key(String host, int play, int task, String item) {
        static Key of(Place place, Invocation invocation) {
            return new Key(
                    place.host(), place.play(), place.task(), invocation.item().orElse("#" + place.iteration()));
        }
    }

    /** A task iteration that has not ended. */
    private static final class Running {
        private Optional<Invocation> invocation = Optional.empty();
        private Optional<Event.ChangeStarted> change = Optional.empty();
        private Optional<Long> entry = Optional.empty();
        private Optional<Event.ResultKnown> result = Optional.empty();

        /** Those of the entry before its latest act, which the host may yet refuse. */
        private List<Interruption> earlierInterruptions = List.of();
    }

    private final EntryTable entries = new EntryTable();
    private final HookTable hooks = new HookTable();
    private final Map<Key, TaskOutcome> outcomes = new LinkedHashMap<>();
    private final Map<Place, Running> running = new HashMap<>();
    private final List<Ledger.Phase> phases = new ArrayList<>();
    private final List<Ledger.Lookup> lookups = new ArrayList<>();
    private final List<Ledger.Batch> batches = new ArrayList<>();
    private final Map<String, Integer> currentBatch = new HashMap<>();
    private final List<BatchFailure> failures = new ArrayList<>();
    private final Map<String, List<HostRecord>> records = new LinkedHashMap<>();
    private final Map<String, Ledger.DueBlocks> due = new LinkedHashMap<>();
    private final Map<String, BackgroundTask.Totals> totals = new HashMap<>();
    private final List<SettledSafeguard> safeguards = new ArrayList<>();

    /** The calls that found nothing to do for each host in its current play, perhaps thanks to another host's task. */
    private final Map<String, List<Invocation>> satisfied = new HashMap<>();

    private final Map<String, Event.TaskFailed> lastFailures = new HashMap<>();

    /** The hosts that are lost, or whose rollback has failed. */
    private final Set<String> needingRepair = new HashSet<>();

    /** The changes that a change of leader has overwritten during this run. */
    private final Set<Long> overwritten = new HashSet<>();

    /** How the current play is rolled back, if that takes a playbook. */
    private Optional<RollbackRecipe> recipe = Optional.empty();

    /** The hosts that this run has changed under each recipe. */
    private final SequencedMap<RollbackRecipe, Set<String>> changedUnder = new LinkedHashMap<>();

    private Ledger carried = Ledger.EMPTY;
    private List<PlayPlan> plays = List.of();
    private String origin = "";
    private long firstOwnId;

    /** The changes that a killed run has left open. */
    private Set<Long> carriedOpen = Set.of();

    /** The iteration that has ended last on each host in this run. */
    private final Map<String, Place> lastEnded = new HashMap<>();

    /** Whether the run has got past locking its hosts. */
    private boolean begun;

    synchronized void apply(Event event) {
        switch (event) {
            case Event.RunStarted started -> start(started);
            case Event.PlayStarted _ -> begun = true;
            case Event.RollbackChanged changed -> recipe = changed.rollback();
            case Event.BatchStarted batch -> {
                batch.hosts().forEach(host -> currentBatch.put(host, batches.size()));
                batches.add(new Ledger.Batch(batch.play(), batch.hosts(), true, false));
            }
            case Event.BatchEnded batch
            when batch.succeeded() && !batch.hosts().isEmpty() ->
                Optional.ofNullable(currentBatch.get(batch.hosts().getFirst()))
                        .ifPresent(
                                index -> batches.set(index, new Ledger.Batch(batch.play(), batch.hosts(), true, true)));
            case Event.TaskStarted started -> running(started.place()).invocation = started.invocation();
            case Event.ChangeStarted started -> announce(started);
            case Event.ActStarted started when started.act().kind().changes() && !started.remedy() -> start(started);
            case Event.ActRefused refused -> refuse(refused);
            case Event.ActEnded ended
            when ended.receipt().isPresent() ->
                finish(ended.place(), ended.receipt().get());
            case Event.ChangeFailed failed ->
                entries.update(
                        failed.entry(),
                        entry -> failed.lost()
                                ? entry.with(Mark.LOST)
                                : entry.isReverting() ? entry : entry.with(State.FAILED));
            case Event.CommandCutOff cutOff -> entries.update(cutOff.entry(), entry -> entry.with(Mark.CUT_OFF));
            case Event.ChangeOverwritten lost -> {
                overwritten.add(lost.entry());
                entries.update(lost.entry(), entry -> entry.with(lost.suspected() ? Mark.SUSPECT : Mark.OUTDATED));
            }
            case Event.ServicesSeen seen -> {
                ServiceWatch watch = new ServiceWatch(seen.services(), entries.nextId(), seen.restored(), false);
                entries.update(seen.entry(), entry -> entry.withWatch(Optional.of(watch)));
            }
            case Event.LookupRan ran -> lookups.add(new Ledger.Lookup(ran.place(), ran.result()));
            case Event.ResultKnown known -> record(known);
            case Event.TaskFailed failed -> fail(failed);
            case Event.TaskEnded ended -> end(ended);
            case Event.MemberReturned returned -> memberReturned(returned);
            case Event.HostDone done -> commit(done.host(), done.play());
            case Event.BatchFailed failed -> fail(failed.failure());
            case Event.StatesRecorded taken -> add(taken.observed().at(entries.nextId()));
            case Event.BlocksDue blocks -> setDue(blocks.host(), blocks.play(), blocks.blocks());
            case Event.HooksProgressed progressed -> progress(progressed);
            case Event.UndoStepStarted step ->
                step.entry()
                        .ifPresent(id ->
                                entries.update(id, entry -> entry.isReverting() ? entry : entry.with(State.REVERTING)));
            case Event.UndoProgressed progressed ->
                progressed.entries().forEach(id -> entries.update(id, entry -> entry.with(progressed.reached())));
            case Event.HostLost lost -> {
                needingRepair.add(lost.host());
                entries.updateHost(lost.host(), entry -> entry.with(Mark.UNSOAKED));
            }
            case Event.UndoEnded ended when ended.stuck().isPresent() -> needingRepair.add(ended.host());
            case Event.UndoEnded ended -> needingRepair.remove(ended.host());
            case Event.Sampled sampled -> sampled.totals().ifPresent(latest -> totals.put(sampled.name(), latest));
            case Event.SafeguardSettled settled ->
                safeguards.add(new SettledSafeguard(settled.change(), settled.members(), entries.nextId()));
            case Event.RunEnded ended -> end(ended);
            default -> {}
        }
    }

    private void start(Event.RunStarted started) {
        plays = started.plan().plays();
        load(started.plan().resumed(), started.run());
    }

    /** Returns a ledger as a failure of its run leaves it. */
    static Ledger settledAfterFailure(Ledger ledger) {
        LedgerFold fold = new LedgerFold();
        fold.load(ledger, ledger.origin());
        fold.settle(true);
        return fold.ledger();
    }

    private void load(Ledger ledger, String run) {
        carried = ledger;
        origin = carried.isResumed() ? carried.origin() : run;
        carried.entries().forEach(entries::add);
        carried.outcomes().forEach(this::put);
        phases.addAll(carried.phases());
        lookups.addAll(carried.lookups());
        batches.addAll(carried.batches());
        failures.addAll(carried.failures());
        totals.putAll(carried.totals());
        safeguards.addAll(carried.safeguards());
        firstOwnId = entries.nextId();
        // The IDs of reverted entries are used again.
        carried.records().forEach(taken -> add(taken.at(Math.min(taken.nextEntry(), firstOwnId))));
        carried.openHooks().forEach(hooks::put);
        carried.due().forEach(blocks -> due.put(blocks.host(), blocks));
        carriedOpen =
                carried.entries().stream().filter(Entry::isOpen).map(Entry::id).collect(Collectors.toSet());
    }

    private void add(HostRecord taken) {
        records.computeIfAbsent(taken.host(), _ -> new ArrayList<>()).add(taken);
    }

    private void setDue(String host, int play, List<BatchFailure.OpenBlock> blocks) {
        List<String> titles = blocks.stream()
                .flatMap(block -> plays.get(play).tasks().subList(block.always(), block.end()).stream())
                .map(TaskPlan::title)
                .toList();
        due.compute(host, (_, _) -> blocks.isEmpty() ? null : new Ledger.DueBlocks(host, play, blocks, titles));
    }

    private void progress(Event.HooksProgressed event) {
        hooks.apply(event, plays.get(event.play()));
        if (event.stage() == OpenHooks.Stage.CLOSED) {
            entries.updateHost(
                    event.host(),
                    entry -> entry.isInHook() && entry.place().play() == event.play()
                            ? entry.with(Mark.HOOKS_CLOSED)
                            : entry);
            outcomes.values()
                    .removeIf(outcome -> outcome.isInHook()
                            && outcome.place().play() == event.play()
                            && outcome.place().host().equals(event.host()));
        }
    }

    private Running running(Place place) {
        return running.computeIfAbsent(place, _ -> new Running());
    }

    /** A resumed run may compute other groups than those that it uses. */
    private void putUnlessPinned(TaskOutcome outcome) {
        if (!isPinned(outcome)) {
            put(outcome);
        }
    }

    private void put(TaskOutcome outcome) {
        outcomes.put(Key.of(outcome.place(), outcome.invocation()), outcome);
    }

    private void announce(Event.ChangeStarted started) {
        Running task = running(started.place());
        task.change = Optional.of(started);
        task.entry = Optional.empty();
        if (firstOwnId > 0 && started.acts().stream().anyMatch(Entry::requiresRestart)) {
            // An earlier run's start has not picked up this change, even if this run is killed before it repeats it.
            // Nor has a handler, or another task that runs because this one changes.
            Place place = started.place();
            boolean onOwnHost = started.on().equals(place.host());
            entries.updateHost(
                    place.host(),
                    entry -> (onOwnHost
                                            && !entry.isInHook()
                                            && (entry.interrupts() || entry.loadsService())
                                            && place.isBefore(entry.place()))
                                    || follows(entry.place(), place)
                            ? entry.with(Mark.OUTDATED)
                            : entry);
        }
    }

    private boolean follows(Place later, Place earlier) {
        if (later.play() < 0 || later.play() >= plays.size()) {
            return false;
        }
        List<TaskPlan> tasks = plays.get(later.play()).tasks();
        return later.task() >= 0
                && later.task() < tasks.size()
                && tasks.get(later.task()).follows().contains(earlier.taskIndex());
    }

    private void start(Event.ActStarted started) {
        recipe.filter(_ -> !isInHook(started.place()))
                .ifPresent(current -> changedUnder
                        .computeIfAbsent(current, _ -> new LinkedHashSet<>())
                        .add(started.place().host()));
        Running task = running(started.place());
        if (task.change.isEmpty()) {
            return;
        }
        long id = task.entry.orElseGet(() -> open(task, task.change.get()));
        task.entry = Optional.of(id);
        task.earlierInterruptions = entries.get(id).interruptions();
        entries.update(id, entry -> {
            Entry acting = entry.withStarted(
                    started.number() + 1,
                    Stream.concat(entry.interruptions().stream(), started.interruptions().stream())
                            .toList());
            return started.exclusive() ? acting.with(Mark.EXCLUSIVE) : acting;
        });
    }

    private long open(Running task, Event.ChangeStarted change) {
        Place place = change.place();
        Entry entry = new Entry(
                entries.nextId(),
                place,
                task.invocation.orElseGet(
                        () -> Invocation.unidentified(Optional.empty(), change.on(), new RunAs(change.user()))),
                currentBatch.getOrDefault(place.host(), Entry.UNKNOWN_BATCH),
                new Entry.Intent(change.acts(), change.undo(), change.sideEffects(), change.checkpoint()),
                Entry.Progress.NONE);
        entry = PointOfNoReturn.started(entry, entries.ofHost(place.host()));
        if (entry.isInHook() || isHandlingFailure(place.host())) {
            entry = entry.with(Mark.PERMANENT);
        }
        entries.add(entry);
        // How the call has ended before must not be replayed if this attempt is cut off.
        outcomes.remove(Key.of(place, entry.invocation()));
        return entry.id();
    }

    private void refuse(Event.ActRefused refused) {
        Running task = running(refused.place());
        task.entry.ifPresent(id -> {
            entries.update(id, entry -> entry.withStarted(refused.number(), task.earlierInterruptions));
            if (entries.get(id).acts().isEmpty()) {
                entries.remove(id);
                task.entry = Optional.empty();
            }
        });
    }

    private void finish(Place place, Event.Receipt receipt) {
        running(place)
                .entry
                .ifPresent(id -> entries.update(id, entry -> {
                    Invocation call = entry.invocation();
                    return entry.withDone(receipt.done())
                            .with(call.withArguments(call.arguments().or(receipt::arguments)));
                }));
    }

    private void record(Event.ResultKnown known) {
        Place place = known.place();
        Running task = running(place);
        task.result = Optional.of(known);
        if (task.invocation.map(call -> call.has(Trait.CHOOSES_PHASE)).orElse(true)) {
            String module = plays.get(place.play()).tasks().get(place.task()).module();
            phases.add(new Ledger.Phase(place.host(), place.play(), place.task(), module, known.result()));
        }
    }

    private void fail(Event.TaskFailed failed) {
        lastFailures.put(failed.place().host(), failed);
        Optional<Running> task = Optional.ofNullable(running.get(failed.place()));
        if (failed.failure().kind() == Failure.Kind.UNREACHABLE) {
            task.flatMap(found -> found.entry).ifPresent(id -> entries.update(id, LedgerFold::afterLostConnection));
        }
        if (task.flatMap(found -> found.invocation).isPresent()) {
            putUnlessPinned(outcome(
                    failed.place(),
                    task.get(),
                    Optional.of(new TaskOutcome.Failed(failed.failure(), failed.rescuable()))));
        }
    }

    /** A command that has lost its connection counts as failed, but may have taken effect. */
    private static Entry afterLostConnection(Entry change) {
        return change.isCommand() && change.progress().done().isEmpty() ? change.with(Mark.CUT_OFF) : change;
    }

    private static TaskOutcome outcome(Place place, Running task, Optional<TaskOutcome.Failed> failed) {
        Invocation call = task.invocation.orElseThrow();
        SequencedMap<String, Value> result = new LinkedHashMap<>();
        task.result.ifPresent(known -> result.putAll(known.result().fields()));
        if (!call.has(Trait.REGISTERS) && failed.isEmpty()) {
            result.keySet().retainAll(STATUS_FIELDS);
        }
        Value.MapValue facts = task.result.map(Event.ResultKnown::facts).orElseGet(ModuleCall::nothing);
        return new TaskOutcome(place, call, new Value.MapValue(result), facts, failed);
    }

    private void end(Event.TaskEnded ended) {
        if (!isInHook(ended.place())) {
            lastEnded.put(ended.place().host(), ended.place());
        }
        Running task = running.remove(ended.place());
        if (task == null || task.result.isEmpty() || ended.end() == Event.TaskEnd.FAILED) {
            return;
        }
        Place place = ended.place();
        Value.MapValue result = task.result.get().result();
        boolean changed = RegisteredResultBuilder.isTrue(result, ResultJudge.CHANGED);
        boolean tolerated = RegisteredResultBuilder.isTrue(result, ResultJudge.FAILED)
                || RegisteredResultBuilder.isTrue(result, ResultJudge.UNREACHABLE);
        List<Entry> attempts = task.entry.isPresent() || (firstOwnId > 0 && task.invocation.isPresent())
                ? attempts(place, task)
                : List.of();
        for (Entry attempt : attempts) {
            // The task has found the work of a killed attempt complete.
            Entry entry = attempt.state() == State.STARTED && attempt.equals(attempts.getLast()) && !tolerated
                    ? attempt.with(State.DONE)
                    : attempt;
            // A resumed run skips a finished command as planned, even if its own handover has overwritten that since.
            boolean isStillLost = attempt.ranProgram() && overwritten.contains(attempt.id());
            entry = attempt.equals(attempts.getLast()) && !isStillLost ? entry.without(Mark.OUTDATED) : entry;
            entry = changed ? entry : entry.with(Mark.REPORTED_UNCHANGED);
            entries.replace(tolerated ? entry.with(Mark.TOLERATED) : entry);
        }
        task.invocation.ifPresent(call -> {
            putUnlessPinned(outcome(ended.place(), task, Optional.empty()));
            if (task.entry.isEmpty() && !call.has(Trait.READ_ONLY)) {
                satisfied.computeIfAbsent(place.host(), _ -> new ArrayList<>()).add(call);
            }
            List<Act> acts = task.change.map(Event.ChangeStarted::acts).orElse(List.of());
            if (!tolerated && !changed && PointOfNoReturn.seesServices(call.has(Trait.PROBE), acts, attempts)) {
                markServed(place, entry -> entry.place().isBefore(place));
            }
        });
    }

    /** Whether a task of this run belongs to a hook. */
    synchronized boolean isInHook(Place place) {
        return place.play() < plays.size()
                && place.task() >= 0
                && place.task() < plays.get(place.play()).tasks().size()
                && plays.get(place.play()).tasks().get(place.task()).hook().isPresent();
    }

    private List<Entry> attempts(Place place, Running task) {
        return entries.ofHost(place.host()).stream()
                .filter(entry -> entry.place().isInTask(place.play(), place.task())
                        && entry.isInEffect()
                        && !entry.has(Mark.HOOKS_CLOSED))
                .filter(entry -> task.invocation
                        .flatMap(Invocation::item)
                        .flatMap(item -> entry.invocation().item().map(item::equals))
                        .orElse(entry.place().iteration() == place.iteration()))
                .toList();
    }

    private void markServed(Place place, Predicate<Entry> seen) {
        entries.updateHost(
                place.host(),
                entry -> entry.place().play() == place.play() && seen.test(entry)
                        ? PointOfNoReturn.served(entry)
                        : entry);
    }

    private void memberReturned(Event.MemberReturned returned) {
        Place place = returned.place();
        BiPredicate<Entry, Interruption> precaution = (entry, interruption) -> interruption.undeclared()
                && interruption.member().isSame(returned.member())
                && entry.place().isInTask(place.play(), place.task());
        Set<Boolean> precautions = entries.ofHost(place.host()).stream()
                .filter(entry -> entry.place().play() == place.play())
                .flatMap(entry -> entry.interruptions().stream()
                        .filter(one -> one.down() && one.member().isSame(returned.member()))
                        .map(one -> precaution.test(entry, one)))
                .collect(Collectors.toSet());
        boolean neverSeenDown = precautions.equals(Set.of(true));
        entries.updateHost(
                place.host(),
                entry -> entry.withStarted(
                        entry.progress().started(),
                        entry.interruptions().stream()
                                .filter(interruption -> !precaution.test(entry, interruption))
                                .map(interruption -> interruption.endedBy(returned.member()))
                                .toList()));
        if (neverSeenDown) {
            return; // Nothing shows that the member has loaded any change.
        }
        List<Entry> all = entries.ofHost(place.host());
        if (!all.isEmpty()) {
            entries.replace(all.getLast().with(Mark.MEMBER_RETURNED));
        }
        markServed(place, entry -> entry.on().equals(returned.member().host()));
    }

    /** Commits the host's play, and the changes of other hosts that did its work for it. */
    private void commit(String host, int play) {
        updatePlay(host, play, entry -> entry.with(Mark.COMMITTED));
        for (Invocation call : Objects.requireNonNullElse(satisfied.remove(host), List.<Invocation>of())) {
            entries.withSameCall(call).stream()
                    .filter(entry -> entry.place().play() == play)
                    .forEach(entry -> entries.replace(entry.with(Mark.COMMITTED)));
        }
    }

    private void fail(BatchFailure failure) {
        failures.add(failure);
        for (BatchFailure.HostState host : failure.hosts()) {
            if (host.crashed()) {
                updatePlay(host.host(), failure.play(), entry -> entry.without(Mark.COMMITTED));
            }
            // Without `serial`, a soak is in the middle of the play, and a crash in it counts as a failed task.
            if (host.failure().isPresent() && !host.isStopped()) {
                updatePlay(host.host(), failure.play(), entry -> entry.with(Mark.UNSOAKED));
            }
        }
    }

    private void updatePlay(String host, int play, UnaryOperator<Entry> change) {
        entries.updateHost(host, entry -> entry.place().play() == play ? change.apply(entry) : entry);
    }

    private void end(Event.RunEnded ended) {
        Optional<Failure.Kind> kind = ended.failure().map(Failure::kind);
        boolean stopped = kind.filter(Failure.Kind::isStop).isPresent();
        if (kind.equals(Optional.of(Failure.Kind.PAUSED))) {
            // The finished batches have had their soak and their checks. What becomes of their services during the
            // pause is a hazard of the resumed run, and no reason for a rollback.
            batches.replaceAll(batch ->
                    new Ledger.Batch(batch.play(), batch.hosts(), batch.pinned() && !batch.ended(), batch.ended()));
            entries.all()
                    .forEach(entry -> entries.replace(entry.withExpiredWatch().without(Mark.UNSOAKED)));
        }
        // A resumed run tries a hook again, even after a stop request.
        outcomes.values()
                .removeIf(outcome -> outcome.isInHook() && outcome.failed().isPresent());
        if (begun && (!stopped || BatchFailure.areStops(failures))) {
            settle(ended.failure().isPresent());
        }
    }

    private void settle(boolean failed) {
        Settlement settlement = new Settlement(entries.all(), failures, failed);
        for (Entry entry : entries.all()) {
            Optional<Entry> settled = settlement.settle(entry);
            if (settled.isPresent()) {
                entries.replace(settled.get());
            } else if (!isAwaitedByHook(entry)) {
                entries.remove(entry.id());
            }
        }
        outcomes.values().removeIf(outcome -> !settlement.stillHolds(outcome) && !isPinned(outcome));
        lookups.removeIf(lookup -> !settlement.stillHolds(lookup, outcomes.values()));
        batches.replaceAll(batch -> new Ledger.Batch(batch.play(), batch.hosts(), false, batch.ended()));
        failures.clear();
    }

    /** A host's undone changes name the services that must serve before a later {@code undo} runs its due hook. */
    private boolean isAwaitedByHook(Entry reverted) {
        return isUndo() && hooks.isDueOn(reverted.place().host());
    }

    private boolean isPinned(TaskOutcome outcome) {
        return outcome.invocation().has(Trait.SELECTS_HOSTS) && outcome.isPinnedBy(entries.all());
    }

    /** Returns the ledger as it is now. */
    public synchronized Ledger ledger() {
        List<TaskOutcome> needed = outcomes.values().stream()
                .filter(outcome -> outcome.failed().isPresent()
                        || !failures.isEmpty()
                        || outcome.isInHook()
                        || isPinned(outcome)
                        || entries.hasAny(outcome.place().host()))
                .toList();
        return new Ledger(
                origin,
                carried.outline(),
                entries.all(),
                needed,
                phases,
                safeguards,
                batches,
                failures,
                carried.undoing(),
                lookups,
                records.values().stream().flatMap(List::stream).toList(),
                List.copyOf(due.values()),
                carried.undoOptions(),
                carried.leftOut(),
                // Oldest first: a resumed run knows only the version that it found, not the one to return to.
                carried.playbookRollback()
                        .or(() -> Optional.ofNullable(changedUnder.lastEntry())
                                .map(last -> new Ledger.PlaybookRollback(last.getKey(), List.copyOf(last.getValue())))),
                hooks.all(),
                totals,
                carried.inherited());
    }

    /** Returns how to roll back the current play, if that takes a playbook. */
    synchronized Optional<RollbackRecipe> recipe() {
        return recipe;
    }

    public synchronized boolean hasBegunPlay() {
        return begun;
    }

    /** Whether this run goes on without a host of the runs before it. */
    public synchronized boolean isLeftOut(String host) {
        return carried.leftOut().contains(host);
    }

    /** Returns the recorded states of a host, oldest first. */
    public synchronized List<HostRecord> records(String host) {
        return List.copyOf(records.getOrDefault(host, List.of()));
    }

    public synchronized Optional<Ledger.DueBlocks> due(String host) {
        return Optional.ofNullable(due.get(host));
    }

    public synchronized List<OpenHooks> openHooks() {
        return hooks.all();
    }

    public synchronized Optional<OpenHooks> openHooks(int play, String host) {
        return hooks.find(play, host);
    }

    /** Returns the name of the first run of those that this run continues. */
    public synchronized String origin() {
        return origin;
    }

    /** Returns the changes that were made for a host, oldest first. */
    public synchronized List<Entry> entries(String host) {
        return entries.ofHost(host);
    }

    /** Returns a host's open transaction, oldest first. It includes what an unfinished rollback has reverted. */
    public synchronized List<Entry> open(String host) {
        return entries.ofHost(host).stream().filter(Entry::isOpen).toList();
    }

    /** Returns the changes in effect on a machine, across all its names and all delegating hosts, oldest first. */
    public synchronized List<Entry> onMachine(String machine) {
        return entries.onMachine(machine).stream().filter(Entry::isInEffect).toList();
    }

    /** Returns every change, oldest first. */
    public synchronized List<Entry> all() {
        return entries.all();
    }

    /** See {@link Ledger#safeguards}. */
    public synchronized List<SettledSafeguard> safeguards() {
        return List.copyOf(safeguards);
    }

    /** Returns the changes that a change of leader has overwritten during this run. */
    public synchronized List<Entry> overwritten() {
        return entries.all().stream()
                .filter(entry -> overwritten.contains(entry.id()))
                .toList();
    }

    /** Whether a change was made after the run's plan, which therefore has not observed its result. */
    public synchronized boolean isSincePlan(Entry entry) {
        return entry.id() >= firstOwnId;
    }

    /** Returns the changes that were made after the run's plan, oldest first. */
    public synchronized List<Entry> sincePlan() {
        return entries.all().stream().filter(this::isSincePlan).toList();
    }

    /** Whether this run has made or finished a change for a host in a play. */
    public synchronized boolean hasChanged(String host, int play) {
        return entries.ofHost(host).stream()
                .anyMatch(entry -> entry.place().play() == play
                        && !entry.isInHook()
                        && (isSincePlan(entry) || carriedOpen.contains(entry.id())));
    }

    /** Whether a killed run has made a change. */
    public synchronized boolean followsKilledChange() {
        return carried.hasPinnedChanges();
    }

    public synchronized Optional<Event.TaskFailed> lastFailure(String host) {
        return Optional.ofNullable(lastFailures.get(host));
    }

    /** Whether a person has to look at a host, because it is lost or its rollback has failed. */
    public synchronized boolean needsRepair(String host) {
        return needingRepair.contains(host);
    }

    /** Whether another host is known to fail at a later task of this play, as it has before a kill. */
    public synchronized boolean hasFailureAhead(Place place) {
        return carried.outcomes().stream()
                .filter(outcome -> outcome.failed().isPresent() && !outcome.isInHook())
                .map(TaskOutcome::place)
                .anyMatch(failed -> failed.play() == place.play()
                        && failed.task() > place.task()
                        && !failed.host().equals(place.host()));
    }

    /** Returns the change at which a kill has left a host, if it belongs to this task and nothing has followed it. */
    public synchronized Optional<Entry> cutOffAt(Place task) {
        return (carriedOpen.isEmpty() ? List.<Entry>of() : open(task.host()))
                .reversed().stream()
                        .findFirst()
                        .filter(last -> !isSincePlan(last) && last.place().isInTask(task.play(), task.task()));
    }

    /** Whether a killed run has left a change's host in the middle of its play, with a member down. */
    public synchronized boolean isLeftDown(Entry entry) {
        return !isSincePlan(entry) && awaited(entry.place().host()).contains(entry);
    }

    /**
     * Whether a task up to this one has taken down a member that was not back when this one ended.
     *
     * @param downWhenPlanned whether the plan found the host's member down. After a failed run, the ledger cannot tell,
     *     because a rollback or an operator may have started it
     */
    public synchronized boolean hasMemberDownAfter(String host, TaskIndex task, boolean downWhenPlanned) {
        Predicate<Entry> upToTask =
                entry -> entry.place().play() == task.play() && entry.place().task() <= task.task();
        // A resumed run already has the later task that brought the member back.
        return awaited(host).stream().anyMatch(upToTask)
                || entries.ofHost(host).reversed().stream()
                        .filter(upToTask.and(entry -> !entry.has(Mark.OUTDATED)))
                        .takeWhile(entry -> !entry.has(Mark.MEMBER_RETURNED))
                        .filter(entry -> !isSincePlan(entry) && (downWhenPlanned || carried.isPinned(entry)))
                        .anyMatch(entry -> !entry.interruptions().isEmpty());
    }

    /** Whether this run has started a change, or continues an unfinished one. A refusal is then no longer harmless. */
    public synchronized boolean hasChangedHosts() {
        return !carriedOpen.isEmpty() || entries.hasAnyFrom(firstOwnId);
    }

    /** Whether this run has ended a task on its host, or a later one. */
    public synchronized boolean hasPassed(Place task) {
        return Optional.ofNullable(lastEnded.get(task.host()))
                .filter(last -> !last.isBefore(task))
                .isPresent();
    }

    /** Whether a stop request has led to the rollback of a host. */
    public synchronized boolean isRollingBackForStop(String host) {
        return failures.stream()
                .flatMap(failure -> failure.hosts().stream())
                .anyMatch(state -> state.host().equals(host) && state.isStopped());
    }

    /** Whether this run is an {@code undo}. */
    public synchronized boolean isUndo() {
        return !carried.undoing().isEmpty();
    }

    synchronized List<InheritedChange> inherited() {
        return carried.inherited();
    }

    public synchronized UndoOptions undoOptions() {
        return carried.undoOptions();
    }

    /** Returns the change that a running task iteration has started last. */
    public synchronized Optional<Entry> current(Place place) {
        return Optional.ofNullable(running.get(place))
                .flatMap(task -> task.entry)
                .map(entries::get);
    }

    /** Whether the host has been stopped by a failure or is being undone, so that it runs nothing but {@code always} tasks. */
    public synchronized boolean isHandlingFailure(String host) {
        return isUndo()
                || failures.stream()
                        .flatMap(failure -> failure.hosts().stream())
                        .anyMatch(state -> state.host().equals(host));
    }

    /**
     * Returns the host's changes that have taken down a member which this run has yet to see back. What a failure has
     * left down counts only once a later change has started it, because the run may be about to repair it.
     */
    public synchronized List<Entry> awaited(String host) {
        boolean afterFailure = isHandlingFailure(host);
        return entries.ofHost(host).stream()
                .filter(entry -> entry.leavesMemberDown()
                        && !entry.has(Mark.HOOKS_CLOSED)
                        && (afterFailure ? entry.has(Mark.PERMANENT) : entry.isOpen() || entry.isInHook()))
                .filter(entry -> entry.isPinnedIn(batches) || hasBeenStartedAgain(entry))
                .toList();
    }

    /** Whether a change since the last failure has started a member that this one has left down. */
    private boolean hasBeenStartedAgain(Entry leftDown) {
        Set<String> units = leftDown.interruptions().stream()
                .filter(Interruption::down)
                .map(interruption -> interruption.member().unit())
                .collect(Collectors.toSet());
        return entries.ofHost(leftDown.place().host()).stream()
                .filter(later -> later.isPinnedIn(batches)
                        && !later.isReverting()
                        && later.on().equals(leftDown.on()))
                .flatMap(later -> later.acts().stream())
                .filter(Act::startsService)
                .flatMap(act -> Subjects.units(act).stream())
                .anyMatch(units::contains);
    }
}
