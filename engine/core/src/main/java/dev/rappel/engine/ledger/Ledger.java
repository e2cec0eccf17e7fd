package dev.rappel.engine.ledger;

import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run and the runs before it have done. A run that continues another starts from its ledger and journals it, so
 * that each journal is complete by itself.
 *
 * @param origin the name of the first run; empty until a run has started
 * @param outline the playbook that all positions refer to
 * @param entries the changes, oldest first
 * @param outcomes the latest outcome of each task iteration
 * @param phases the results of tasks that select the phase of a procedure, oldest first
 * @param safeguards those that are no longer due, oldest first
 * @param batches the batches that were started, oldest first
 * @param failures the failures whose rollback was cut short
 * @param undoing the hosts that {@code undo} is reverting; empty for a run of a playbook
 * @param lookups the results of the lookups that a resumed run must not repeat
 * @param records the recorded states of the hosts, oldest first
 * @param due the blocks that hosts have entered and whose {@code always} they have not finished
 * @param leftOut the hosts of earlier runs that this one goes on without; their entries stay as they are
 * @param playbookRollback present once a change was made that only a playbook can take back
 * @param totals what each background task has counted, by its name
 * @param inherited the changes of other, unfinished runs that the first run has taken over
 */
public record Ledger(
        String origin,
        Outline outline,
        List<Entry> entries,
        List<TaskOutcome> outcomes,
        List<Phase> phases,
        List<SettledSafeguard> safeguards,
        List<Batch> batches,
        List<BatchFailure> failures,
        List<String> undoing,
        List<Lookup> lookups,
        List<HostRecord> records,
        List<DueBlocks> due,
        UndoOptions undoOptions,
        List<String> leftOut,
        Optional<PlaybookRollback> playbookRollback,
        List<OpenHooks> openHooks,
        Map<String, BackgroundTask.Totals> totals,
        List<InheritedChange> inherited) {
    /** The ledger before the first run. */
    public static final Ledger EMPTY =
            new Ledger("", Outline.NONE, List.of(), List.of(), List.of(), List.of(), List.of());

    public Ledger {
        entries = List.copyOf(entries);
        outcomes = List.copyOf(outcomes);
        phases = List.copyOf(phases);
        safeguards = List.copyOf(safeguards);
        batches = List.copyOf(batches);
        failures = List.copyOf(failures);
        undoing = List.copyOf(undoing);
        lookups = List.copyOf(lookups);
        records = List.copyOf(records);
        due = List.copyOf(due);
        leftOut = List.copyOf(leftOut);
        openHooks = List.copyOf(openHooks);
        totals = Map.copyOf(totals);
        inherited = List.copyOf(inherited);
    }

    /** Creates a ledger without recorded states, open hooks or the options of an undo. */
    public Ledger(
            String origin,
            Outline outline,
            List<Entry> entries,
            List<TaskOutcome> outcomes,
            List<Phase> phases,
            List<Batch> batches,
            List<BatchFailure> failures) {
        this(
                origin,
                outline,
                entries,
                outcomes,
                phases,
                List.of(),
                batches,
                failures,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                UndoOptions.NONE,
                List.of(),
                Optional.empty(),
                List.of(),
                Map.of(),
                List.of());
    }

    /** @param hosts those that were changed under the recipe */
    public record PlaybookRollback(RollbackRecipe recipe, List<String> hosts) {
        public PlaybookRollback {
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * @param blocks innermost first; none if the playbook no longer has them
     * @param titles those of the {@code always} tasks that are due
     */
    public record DueBlocks(String host, int play, List<BatchFailure.OpenBlock> blocks, List<String> titles) {
        /** Tells the operator what has not run. */
        public String line() {
            return "%s has not run its `always` tasks: %s".formatted(host, String.join(", ", titles));
        }
    }

    /** @param result the stored form of a {@link RecordedLookup} */
    public record Lookup(Place place, String result) {
        public RecordedLookup recorded() {
            return RecordedLookup.parse(result);
        }
    }

    /** Returns the lookups of a task on a host. */
    public List<Lookup> lookups(String host, int play, int task) {
        return lookups.stream()
                .filter(lookup ->
                        lookup.place().host().equals(host) && lookup.place().isInTask(play, task))
                .toList();
    }

    /**
     * Hosts that ran a play together.
     *
     * @param pinned whether a resumed run forms this batch again, because no failure has ended the run since
     * @param ended whether the batch has finished the play
     */
    public record Batch(int play, List<String> hosts, boolean pinned, boolean ended) {
        public Batch {
            hosts = List.copyOf(hosts);
        }
    }

    /** The result that a task had on a host. */
    public record Phase(String host, int play, int task, String module, Value.MapValue result) {}

    public Optional<OpenHooks> openHooks(int play, String host) {
        return openHooks.stream().filter(open -> open.isFor(play, host)).findFirst();
    }

    /** Returns a line for each host whose {@code after} hook is due. */
    public List<String> dueHooks() {
        return openHooks.stream()
                .filter(open -> !open.titles().isEmpty())
                .map(OpenHooks::line)
                .toList();
    }

    /** Whether it continues an earlier run. */
    public boolean isResumed() {
        return !origin.isEmpty();
    }

    public boolean isUndo() {
        return !undoing.isEmpty();
    }

    /** Whether the run reverts changes instead of running the playbook. */
    public boolean isReverting() {
        return !failures.isEmpty() || !undoing.isEmpty();
    }

    /** Whether a change was made by a run that was killed or stopped, as opposed to one that has failed since. */
    public boolean isPinned(Entry entry) {
        return entry.isPinnedIn(batches);
    }

    public boolean hasPinnedChanges() {
        return entries.stream().anyMatch(this::isPinned);
    }

    /**
     * Returns the members that a killed run was restarting, on its way forward or in a rollback that this run continues.
     * Such a member may still be shutting down or catching up.
     *
     * @param scope selects the changes to consider
     */
    public List<Interruption.Member> restartingMembers(Predicate<Entry> scope) {
        // Selected by host, not by entry: one change may have stopped the member, and the kill may have cut off a later
        // change that was starting it.
        Set<String> changing = hostsOf(scope.and(Entry::isOpen).and(this::isPinned));
        Set<String> reverting = hostsOf(scope.and(entry -> isReverting() && entry.isReverting()));
        return entries.stream()
                .filter(scope)
                .flatMap(entry -> entry.interruptions().stream()
                        .filter(interruption -> reverting.contains(entry.place().host())
                                ? interruption.ranBefore()
                                : changing.contains(entry.place().host()) && entry.isOpen() && interruption.down()))
                .map(Interruption::member)
                .filter(member -> !leftOut.contains(member.host()))
                .toList();
    }

    private Set<String> hostsOf(Predicate<Entry> selected) {
        return entries.stream()
                .filter(selected)
                .map(entry -> entry.place().host())
                .collect(Collectors.toSet());
    }

    /** Whether a host is in the middle of a play, which only a run can finish or roll back. */
    public boolean hasOpenTransaction() {
        return isReverting() || !openHooks.isEmpty() || entries.stream().anyMatch(Entry::isOpen);
    }

    /**
     * Returns the batches that a resumed run forms again in a play. An unfinished batch comes first, because it may have
     * left a member down.
     */
    public List<List<String>> pinnedBatches(int play) {
        Map<List<String>, Boolean> ended = new LinkedHashMap<>();
        batches.stream()
                .filter(batch -> batch.play() == play && batch.pinned())
                .forEach(batch -> ended.merge(
                        batch.hosts().stream()
                                .filter(host -> !leftOut.contains(host))
                                .toList(),
                        batch.ended(),
                        Boolean::logicalOr));
        ended.remove(List.<String>of());
        return ended.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Returns the changes that {@code undo} would consider, by the host that they were made for. A host whose
     * {@code after} hook is due has a turn even without any.
     */
    public SequencedMap<String, List<Entry>> undoable() {
        SequencedMap<String, List<Entry>> changes = entries.stream()
                .filter(entry -> !entry.has(Entry.Mark.PERMANENT) && !entry.onlyRead())
                .filter(entry -> !(entry.undo() instanceof Undo.Nothing))
                .collect(Collectors.groupingBy(entry -> entry.place().host(), LinkedHashMap::new, Collectors.toList()));
        openHooks.stream().filter(OpenHooks::canFinish).forEach(open -> changes.putIfAbsent(open.host(), List.of()));
        return changes;
    }

    /** Whether a host has an {@code after} hook that is due, and that the playbook still has. */
    public boolean hasDueHook(String host) {
        return openHooks.stream().anyMatch(open -> open.isDueOn(host));
    }

    /** Whether the last thing that the playbook has done to a host's services is a stop, and the host has finished that play. */
    public boolean hasStoppedOnPurpose(String host) {
        return entries.reversed().stream()
                .filter(entry -> entry.place().host().equals(host) && !entry.isInHook() && entry.controlsService())
                .limit(1)
                .anyMatch(last -> last.has(Entry.Mark.COMMITTED) && !last.isReverting() && !last.loadsService());
    }

    /** Whether an {@code undo} of the selected hosts would revert a change that is still in place, or finish a block or a hook. */
    public boolean isUndoable(Predicate<String> selected) {
        return undoable().entrySet().stream()
                .filter(host -> selected.test(host.getKey()))
                .anyMatch(host -> host.getValue().stream().anyMatch(entry -> !entry.isIrreversible())
                        || due.stream().anyMatch(blocks -> blocks.host().equals(host.getKey()))
                        || hasDueHook(host.getKey()));
    }

    /** Whether a change that cannot be reverted has taken a whole service down or replaced it, as a restore does. */
    public boolean hasIrreversibleOutage() {
        return entries.stream()
                .filter(Entry::isIrreversible)
                .flatMap(entry -> entry.acts().stream())
                .anyMatch(act -> act.causesOutage() || act.replacesService());
    }

    /** Returns the ledger of a run that goes on without these hosts. */
    public Ledger leavingOut(List<String> hosts) {
        return new Ledger(
                origin,
                outline,
                entries,
                outcomes,
                phases,
                safeguards,
                batches,
                failures,
                undoing,
                lookups,
                records,
                due,
                undoOptions,
                hosts,
                playbookRollback,
                openHooks,
                totals,
                inherited);
    }

    /** Returns the ledger of an {@code undo} of these hosts, which supersedes an unfinished rollback. */
    public Ledger undoing(List<String> hosts, UndoOptions options) {
        return undoing(hosts, options, isUndo() ? entries : withRestartsDueAgain(Set.copyOf(hosts)));
    }

    /** Returns the ledger of a run that applies the playbook again after this {@code undo}. */
    public Ledger applyingAgain() {
        List<Entry> changes =
                entries.stream().filter(entry -> !entry.isUndone()).toList();
        List<HostRecord> states = records.stream()
                .filter(taken -> taken.moment() != HostRecord.Moment.KEPT)
                .toList();
        return with(changes, states, inherited).undoing(List.of(), UndoOptions.NONE, changes);
    }

    private Ledger undoing(List<String> hosts, UndoOptions options, List<Entry> changes) {
        return new Ledger(
                origin,
                outline,
                changes,
                outcomes,
                phases,
                safeguards,
                batches,
                List.of(),
                hosts,
                lookups,
                records.stream()
                        .map(taken -> hosts.contains(taken.host()) ? withoutKeptUnits(taken) : taken)
                        .toList(),
                due,
                options,
                leftOut,
                playbookRollback,
                openHooks,
                totals,
                inherited);
    }

    /** A unit that an earlier {@code undo} has left stopped loads the restored files whenever it starts. */
    private static HostRecord withoutKeptUnits(HostRecord taken) {
        if (taken.moment() != HostRecord.Moment.KEPT) {
            return taken;
        }
        List<HostRecord.State> others = taken.states().stream()
                .filter(state -> !(Subject.parse(state.subject()) instanceof Subject.Unit))
                .toList();
        return new HostRecord(taken.host(), taken.on(), taken.moment(), others);
    }

    /**
     * Takes back the restarts of a killed rollback where older edits are still in place. For example, the first play
     * has edited a file, and the rollback of the second has restarted the service with that edit. An {@code undo}
     * reverts the edit too, and so must restart the service once more.
     */
    private List<Entry> withRestartsDueAgain(Set<String> hosts) {
        Map<String, Long> firstEdit = entries.stream()
                .filter(entry -> !entry.isReverting() && !entry.undoSteps().isEmpty())
                .collect(Collectors.toMap(entry -> entry.invocation().machine(), Entry::id, Math::min));
        Predicate<Entry> dueAgain = entry -> hosts.contains(entry.place().host())
                && entry.state().hasReached(Entry.State.RESTARTED)
                && !entry.undoTargets().isEmpty()
                && entry.id() > firstEdit.getOrDefault(entry.invocation().machine(), Long.MAX_VALUE);
        return entries.stream()
                .map(entry -> dueAgain.test(entry) ? entry.with(Entry.State.RESTORED) : entry)
                .toList();
    }

    /** Returns the changes that this {@code undo} reverts in the turn of each of its hosts. */
    public SequencedMap<String, List<Entry>> toUndo() {
        SequencedMap<String, List<Entry>> changes = undoable();
        changes.keySet().retainAll(Set.copyOf(undoing));
        return SharedPaths.regroup(changes);
    }

    /** Returns the titles of the commands that have run on any host. */
    public List<String> commands() {
        return Stream.concat(entries.stream(), inherited(InheritedChange.Role.CUT_OFF).stream())
                .filter(Entry::isCommand)
                .map(entry -> entry.place().title())
                .distinct()
                .toList();
    }

    /** Returns a ledger in which the commands with these titles need not run again where they have run. */
    public Ledger declaringDone(List<String> titles) {
        UnaryOperator<Entry> mark =
                entry -> entry.isCommand() && titles.contains(entry.place().title())
                        ? entry.with(Entry.Mark.DECLARED_DONE).without(Entry.Mark.OUTDATED)
                        : entry;
        return with(
                entries.stream().map(mark).toList(),
                records,
                inherited.stream()
                        .map(change -> change.with(mark.apply(change.entry())))
                        .toList());
    }

    /** Returns a ledger that has taken over these changes too. */
    public Ledger inheriting(List<InheritedChange> changes) {
        return with(
                entries,
                records,
                Stream.concat(inherited.stream(), changes.stream()).toList());
    }

    /** Returns the entries of the inherited changes that have a role. */
    public List<Entry> inherited(InheritedChange.Role role) {
        return inherited.stream()
                .filter(change -> change.role() == role)
                .map(InheritedChange::entry)
                .toList();
    }

    private Ledger with(List<Entry> otherEntries, List<HostRecord> otherRecords, List<InheritedChange> otherInherited) {
        return new Ledger(
                origin,
                outline,
                otherEntries,
                outcomes,
                phases,
                safeguards,
                batches,
                failures,
                undoing,
                lookups,
                otherRecords,
                due,
                undoOptions,
                leftOut,
                playbookRollback,
                openHooks,
                totals,
                otherInherited);
    }

    /** Returns the commands that were cut off, and have neither run again nor been declared done. */
    public List<InheritedChange> cutOffCommands() {
        record Call(String host, TaskIndex task, String item) {}
        Map<Call, InheritedChange> last = new LinkedHashMap<>();
        Stream.concat(
                        inherited.stream().filter(change -> change.role() == InheritedChange.Role.CUT_OFF),
                        entries.stream()
                                .filter(Entry::isCommand)
                                .map(entry -> new InheritedChange(origin, InheritedChange.Role.CUT_OFF, entry)))
                .forEach(change -> {
                    Place place = change.entry().place();
                    String item = change.entry().invocation().item().orElse("#" + place.iteration());
                    last.put(new Call(place.host(), place.taskIndex(), item), change);
                });
        return last.values().stream()
                .filter(change -> change.entry().hasUnknownOutcome())
                .toList();
    }

    public Ledger with(Outline other) {
        return new Ledger(
                origin,
                other,
                entries,
                outcomes,
                phases,
                safeguards,
                batches,
                failures,
                undoing,
                lookups,
                records,
                due,
                undoOptions,
                leftOut,
                playbookRollback,
                openHooks,
                totals,
                inherited);
    }

    public Ledger withPhases(Predicate<Phase> wanted) {
        return new Ledger(
                origin,
                outline,
                entries,
                outcomes,
                phases.stream().filter(wanted).toList(),
                safeguards,
                batches,
                failures,
                undoing,
                lookups,
                records,
                due,
                undoOptions,
                leftOut,
                playbookRollback,
                openHooks,
                totals,
                inherited);
    }

    /** Returns a line for each member that an open change has declared to take down, and that is not known to be back. */
    public List<String> membersLeftDown() {
        return entries.stream()
                .filter(entry -> entry.isOpen() && !entry.isReverting())
                .flatMap(entry -> entry.interruptions().stream())
                .filter(interruption -> interruption.down() && !interruption.undeclared())
                .map(Interruption::member)
                .map(member -> "%s on %s was interrupted and has not been seen to serve again; check it there"
                        .formatted(member.service(), member.host()))
                .distinct()
                .toList();
    }
}
