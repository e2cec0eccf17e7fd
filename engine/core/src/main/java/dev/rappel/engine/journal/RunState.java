package dev.rappel.engine.journal;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run reports about its hosts, live or from its journal: the summary, and the advice after a stop. What was
 * changed comes from the ledger, and no decision of a run reads this. Thread-safe.
 */
public final class RunState {
    private static final class HostState {
        private HostStatus status = HostStatus.UNTOUCHED;
        private boolean changed;
        private final Map<TaskEnd, Integer> ends = new EnumMap<>(TaskEnd.class);
        private TaskEnd lastCounted = TaskEnd.SKIPPED;

        /** The iterations with a change that has not finished, or is being rolled back. */
        private final Set<Place> unfinished = new HashSet<>();

        /** The number of completed iterations of each task that has not been rolled back. */
        private final Map<TaskIndex, Integer> reached = new HashMap<>();

        int count(TaskEnd end) {
            return ends.getOrDefault(end, 0);
        }

        /** @param merged whether the iteration counts together with the previous one, as in Ansible's recap */
        void count(TaskEnd end, boolean merged) {
            if (merged) {
                if (end == TaskEnd.SKIPPED || (end == TaskEnd.SAME && lastCounted != TaskEnd.SKIPPED)) {
                    return;
                }
                ends.merge(lastCounted, -1, Integer::sum);
            }
            ends.merge(end, 1, Integer::sum);
            lastCounted = end;
        }
    }

    private final LedgerFold ledger;
    private final Map<String, HostState> hosts = new LinkedHashMap<>();
    private final Set<String> changingHosts = new LinkedHashSet<>();
    private final Set<String> lost = new LinkedHashSet<>();

    /** The last play that this run has finished for each host. */
    private final Map<String, Integer> finishedPlays = new HashMap<>();

    /** The results of hosts that an undo had finished when another host's turn began to revert a file that they share. */
    private final Map<HostState, HostStatus> revertedByOthers = new HashMap<>();

    private final Map<String, List<String>> kept = new HashMap<>();
    private final Set<Long> revertedAboveKept = new HashSet<>();
    private EarlierWork earlier = EarlierWork.NONE;
    private List<PlayPlan> plays = List.of();
    private int currentPlay = EarlierWork.NO_PLAY;
    private boolean countsLoopOnce;

    /** @param ledger receives each event first */
    RunState(LedgerFold ledger) {
        this.ledger = ledger;
    }

    /** Returns the state after the events of a journal. */
    public static RunState after(List<Event> events) {
        RunState state = new RunState(new LedgerFold());

        for (Event event : events) {
            state.ledger.apply(event);

            state.apply(event);
        }
        return state;
    }

    Ledger ledger() {
        return ledger.ledger();
    }

    private HostState of(String host) {
        return hosts.computeIfAbsent(host, _ -> new HostState());
    }

    synchronized void apply(Event event) {
        switch (event) {
            case Event.RunStarted started -> {
                plays = started.plan().plays();
                countsLoopOnce = started.plan().request().ansible();
                plays.forEach(play -> play.hosts().forEach(this::of));
                ledger.all().stream()
                        .filter(Entry::isOpen)
                        .forEach(entry -> markChanged(entry.place().host(), true));
                earlier = EarlierWork.of(started.plan().resumed(), plays);
                hosts.keySet().forEach(this::carryOver);
                started.plan().resumed().leftOut().forEach(host -> of(host).status = HostStatus.LEFT_OUT);
            }
            case Event.PlayStarted started -> {
                changingHosts.clear();
                currentPlay = started.play();
                enter(started);
            }
            case Event.ChangeStarted started
            when !ledger.isInHook(started.place()) ->
                changingHosts.add(started.place().host());
            case Event.ActStarted started
            when started.act().kind().changes() && !started.remedy() -> {
                HostStatus status = of(started.place().host()).status;
                // Neither a hook nor an `always` task alters the result of the turn or the rollback before it.
                if (!status.isRolledBack() && status != HostStatus.STUCK && !ledger.isInHook(started.place())) {
                    markChanged(started.place().host(), true);
                }
                of(started.place().host()).unfinished.add(started.place());
            }
            case Event.ActRefused refused -> {
                String host = refused.place().host();
                boolean hasChanges =
                        ledger.entries(host).stream().anyMatch(entry -> ledger.isSincePlan(entry) || entry.isOpen());
                markChanged(host, hasChanges || earlier.hasChanged(host));
            }
            // An earlier run has finished the host, which no longer passes.
            case Event.TaskFailed failed
            when isCatchingUp(failed.place().host()) && of(failed.place().host()).status == HostStatus.DONE ->
                markChanged(failed.place().host(), true);
            case Event.TaskEnded ended -> end(ended.place(), ended.end());
            case Event.HostDone done -> {
                changingHosts.remove(done.host());
                lost.remove(done.host());
                of(done.host()).unfinished.clear(); // what a rescued failure has left
                finish(done.host(), done.play());
            }
            case Event.HostLost gone -> {
                of(gone.host()).status = HostStatus.UNREACHABLE;
                lost.add(gone.host());
            }
            case Event.BatchFailed failed ->
                failed.failure().hosts().stream()
                        .filter(host -> isUnreachable(host.failure()) && isOwnTask(host.host()))
                        .forEach(host -> lost.add(host.host()));
            case Event.UndoStarted started -> {
                HostState host = of(started.host());
                ledger.open(started.host()).stream()
                        .filter(ledger::isSincePlan)
                        .map(Entry::place)
                        .forEach(host.unfinished::add);
                host.unfinished.forEach(place -> host.reached.remove(place.taskIndex()));
            }
            case Event.UndoStepStarted step -> {
                HostState host = of(step.place().host());
                if (host.status.isRolledBack() && ledger.isUndo()) {
                    revertedByOthers.put(host, host.status);
                }
                host.status = HostStatus.PARTLY;
            }
            case Event.UndoEnded ended -> {
                if (ended.stuck().isEmpty()) {
                    revertedByOthers.forEach((host, status) -> host.status = status);
                }
                revertedByOthers.clear();
                kept.computeIfAbsent(ended.host(), _ -> new ArrayList<>()).addAll(ended.kept());
                revertedAboveKept.addAll(ended.revertedAboveKept());
                of(ended.host()).unfinished.clear();
                of(ended.host()).status = undone(ended, of(ended.host()).status);
                if (isUnreachable(ended.stuck())) {
                    lost.add(ended.host());
                } else {
                    lost.remove(ended.host());
                }
            }
            case Event.RunEnded ended -> ended.hosts().forEach(host -> of(host.host()).status = host.standing());
            default -> {}
        }
    }

    private void carryOver(String name) {
        of(name).changed |= earlier.hasChanged(name);
        restoreEarlierStatus(name);
    }

    /** Whether this run has yet to take a host through the last play that an earlier one had begun. */
    private boolean isCatchingUp(String name) {
        return finishedPlays.getOrDefault(name, EarlierWork.NO_PLAY) < earlier.lastPlay(name);
    }

    private void restoreEarlierStatus(String name) {
        markChanged(name, of(name).changed);
        if (earlier.hasFinished(name, ledger.entries(name))) {
            of(name).status = HostStatus.DONE;
        }
    }

    private void enter(Event.PlayStarted started) {
        Set<String> selected = Set.copyOf(started.hosts());
        for (String name : List.copyOf(finishedPlays.keySet())) {
            // A play that selects its hosts during the run may have dropped this one, which has then finished.
            if (earlier.lastPlay(name) == started.play() && !selected.contains(name)) {
                finish(name, started.play());
            }
        }
        for (String name : started.hosts()) {
            if (of(name).status == HostStatus.DONE && started.play() > earlier.lastPlay(name)) {
                markChanged(name, of(name).changed);
            }
        }
    }

    private void finish(String name, int play) {
        finishedPlays.put(name, play);
        if (isCatchingUp(name)) {
            restoreEarlierStatus(name);
        } else {
            of(name).status = HostStatus.DONE;
        }
    }

    /** A host between its hooks, such as one that is still drained, is neither done nor untouched. */
    private HostStatus statusOf(String name, Set<String> inHooks) {
        HostStatus status = of(name).status;
        if (status == HostStatus.DONE && hasTurnAhead(name)) {
            return of(name).changed ? HostStatus.PARTLY : HostStatus.UNTOUCHED;
        }
        boolean seemsAtRest = status == HostStatus.DONE || status == HostStatus.UNTOUCHED;
        return seemsAtRest && inHooks.contains(name) ? HostStatus.PARTLY : status;
    }

    /** Whether a play that the host has not reached yet is certain to interrupt it. */
    private boolean hasTurnAhead(String name) {
        int reached = Math.max(finishedPlays.getOrDefault(name, EarlierWork.NO_PLAY), earlier.lastPlay(name));
        return !ledger.isUndo()
                && plays.stream()
                        .filter(play -> play.number() > Math.max(reached, currentPlay))
                        .flatMap(play -> play.tasks().stream())
                        .flatMap(task -> task.on(name).stream())
                        .anyMatch(planned -> planned.certainInterruptions() > 0);
    }

    /** An undo reports its own progress, whatever hooks the playbook's run has left open. */
    private Set<String> hostsInHooks() {
        return ledger.isUndo()
                ? Set.of()
                : ledger.openHooks().stream().map(OpenHooks::host).collect(Collectors.toSet());
    }

    private static boolean isUnreachable(Optional<Failure> failure) {
        return failure.filter(why -> why.kind() == Failure.Kind.UNREACHABLE).isPresent();
    }

    /** Whether a host's last open change was made on itself, so that it is not a delegate that was lost. */
    private boolean isOwnTask(String host) {
        return ledger.open(host).reversed().stream()
                .limit(1)
                .anyMatch(entry -> entry.on().equals(host));
    }

    private void markChanged(String name, boolean changed) {
        of(name).changed = changed;
        of(name).status = changed ? HostStatus.PARTLY : HostStatus.UNTOUCHED;
    }

    /** A failed task counts as unfinished until it is rolled back. */
    private void end(Place place, TaskEnd end) {
        HostState host = of(place.host());
        host.count(end, countsLoopOnce && place.iteration() > 0);
        if (end != TaskEnd.FAILED) {
            host.unfinished.remove(place);
            host.reached.put(place.taskIndex(), place.iteration() + 1);
        }
    }

    private HostStatus undone(Event.UndoEnded ended, HostStatus before) {
        if (ended.stuck().isEmpty()) {
            if (ended.partly() && !ledger.isUndo() && !ledger.isRollingBackForStop(ended.host())) {
                return HostStatus.PARTLY; // An undo has no play to finish.
            }
            return ended.partly() || !ended.kept().isEmpty() ? HostStatus.PARTLY_PUT_BACK : HostStatus.PUT_BACK;
        }
        return isUnreachable(ended.stuck()) && before == HostStatus.UNREACHABLE
                ? HostStatus.UNREACHABLE
                : HostStatus.STUCK;
    }

    /** Every host with its state, in the plan's order. */
    public synchronized List<HostSummary> hosts() {
        List<HostSummary> all = new ArrayList<>();
        Set<String> inHooks = hostsInHooks();
        hosts.forEach((name, host) -> all.add(new HostSummary(
                name,
                statusOf(name, inHooks),
                host.count(TaskEnd.CHANGED),
                host.count(TaskEnd.SAME),
                host.count(TaskEnd.SKIPPED))));
        return all;
    }

    /** Returns what the run leaves behind if it ends now. */
    public synchronized EndState endState(List<EndState.Service> services) {
        return ChangeBalance.of(services, ledger.all(), kept, revertedAboveKept);
    }

    /** Returns how to roll back the current play, if that is known. */
    public synchronized Optional<RollbackRecipe> rollback() {
        return ledger.recipe();
    }

    synchronized boolean hasBegunPlay() {
        return ledger.hasBegunPlay();
    }

    /** Returns the hosts that were unreachable when the run last tried them. */
    public synchronized List<String> lostHosts() {
        return hosts.keySet().stream().filter(lost::contains).toList();
    }

    /** The hosts that have started a change in the current play and have not finished the play. */
    synchronized List<String> changingHosts() {
        return List.copyOf(changingHosts);
    }

    /** Returns the hosts with the given status. */
    public synchronized List<String> hosts(HostStatus status) {
        return hosts().stream()
                .filter(host -> host.standing() == status)
                .map(HostSummary::host)
                .toList();
    }

    /** Whether anything was changed for any host, even if it has been rolled back. */
    public synchronized boolean isChanged() {
        return hosts.values().stream().anyMatch(host -> host.changed);
    }

    /** Returns a line for each change that is started but neither finished nor rolled back. */
    public synchronized List<String> unfinished() {
        return hosts.keySet().stream()
                .flatMap(host -> ledger.entries(host).stream())
                .filter(entry -> ledger.isSincePlan(entry)
                        && !entry.has(Entry.Mark.HOOKS_CLOSED)
                        && of(entry.place().host()).unfinished.contains(entry.place()))
                .map(entry ->
                        entry.place().host() + "  " + Entry.line(entry.place().title(), entry.acts()))
                .distinct()
                .toList();
    }

    /** See {@link Ledger#membersLeftDown}. */
    public synchronized List<String> membersLeftDown() {
        return ledger().membersLeftDown();
    }

    /** Returns the follow-ups that would be due if the run ended now. */
    public synchronized MissedFollowUps missedFollowUps() {
        Map<String, Set<String>> hostsByTask = new LinkedHashMap<>();
        for (String host : hosts.keySet()) {
            missedOn(host)
                    .forEach(task -> hostsByTask
                            .computeIfAbsent(task.title(), _ -> new LinkedHashSet<>())
                            .add(host));
        }
        return new MissedFollowUps(hostsByTask.entrySet().stream()
                .map(task -> String.join(", ", task.getValue()) + "  \"" + task.getKey() + "\"")
                .toList());
    }

    /** Returns the changes whose follow-ups are due, and the follow-ups of these changes that have finished. */
    synchronized List<InheritedChange> owedFollowUps() {
        List<InheritedChange> owed = new ArrayList<>();
        for (String host : hosts.keySet()) {
            Set<TaskIndex> followed = missedOn(host).stream()
                    .flatMap(task -> task.follows().stream())
                    .collect(Collectors.toSet());
            List<InheritedChange> triggers = triggers(host).stream()
                    .filter(change -> followed.contains(change.entry().place().taskIndex()))
                    .toList();
            owed.addAll(triggers);
            changes(host, InheritedChange.Role.FINISHED_FOLLOW_UP).stream()
                    .filter(change -> hasFollowed(change.entry(), triggers))
                    .forEach(owed::add);
        }
        return owed;
    }

    private boolean hasFollowed(Entry change, List<InheritedChange> triggers) {
        Place place = change.place();
        if (change.state() != Entry.State.DONE || change.has(Entry.Mark.OUTDATED) || place.task() == Place.REMOVED) {
            return false;
        }
        return isTriggered(plays.get(place.play()).tasks().get(place.task()), triggers);
    }

    private List<TaskPlan> missedOn(String host) {
        List<InheritedChange> triggers = triggers(host);
        List<TaskPlan> missed = new ArrayList<>();
        for (PlayPlan play : triggers.isEmpty() ? List.<PlayPlan>of() : plays) {
            for (TaskPlan task : play.tasks()) {
                int reached = of(host).reached.getOrDefault(new TaskIndex(play.number(), task.number()), 0);
                if (isTriggered(task, triggers)
                        && reached < task.iterations(host).size()
                        && hasWork(task, host)) {
                    missed.add(task);
                }
            }
        }
        return missed;
    }

    private boolean hasWork(TaskPlan task, String host) {
        return !task.iterations(host).stream()
                .allMatch(outcome -> outcome instanceof PlannedOutcome.Same
                        || (outcome instanceof PlannedOutcome.Skipped && expectedChanges(task, host)));
    }

    private static boolean isTriggered(TaskPlan task, List<InheritedChange> triggers) {
        return triggers.stream()
                .anyMatch(
                        change -> task.follows().contains(change.entry().place().taskIndex()));
    }

    /** A change that may still be in place keeps its follow-ups due. */
    private List<InheritedChange> triggers(String host) {
        return changes(host, InheritedChange.Role.TRIGGER).stream()
                .filter(change -> change.entry().isInEffect() && change.entry().reportsChange())
                .toList();
    }

    /** Returns a host's changes that this run has inherited in a role, and all of its own in that role. */
    private List<InheritedChange> changes(String host, InheritedChange.Role role) {
        return Stream.concat(
                        ledger.inherited().stream()
                                .filter(change ->
                                        change.role() == role && change.host().equals(host)),
                        ledger.entries(host).stream().map(entry -> new InheritedChange(ledger.origin(), role, entry)))
                .toList();
    }

    /** Whether the plan has foreseen the changes that a task follows, so that it skips the task for another reason. */
    private boolean expectedChanges(TaskPlan task, String host) {
        return task.follows().stream()
                .map(followed -> plays.get(followed.play()).tasks().get(followed.task()))
                .allMatch(followed -> followed.changedEarlier().contains(host)
                        || followed.iterations(host).stream().anyMatch(PlannedOutcome::changes));
    }
}
