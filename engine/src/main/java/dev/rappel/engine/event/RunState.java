package dev.rappel.engine.event;

import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Plan;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The standing of a run's hosts, derived from its events alone, either live or from the journal. It feeds the summary
 * and the next commands, and tells which hosts need repair and therefore keep their backups. Thread-safe.
 */
public final class RunState {
    private static final class HostState {
        private HostStatus status = HostStatus.UNTOUCHED;
        private final Map<TaskEnd, Integer> ends = new EnumMap<>(TaskEnd.class);

        /** The acts of unfinished tasks, by act number. */
        private Map<Place, Map<Integer, Act>> open = new LinkedHashMap<>();

        /** The acts of finished tasks that may still be rolled back. */
        private Map<Place, Map<Integer, Act>> finished = new LinkedHashMap<>();

        /** The tasks whose changes have not been rolled back. */
        private final Set<TaskIndex> changed = new HashSet<>();

        /** The tasks for which the current rollback has started a step. */
        private final Set<TaskIndex> undoing = new HashSet<>();

        /** The tasks that have reported a change, as opposed to having only started one. */
        private final Set<TaskIndex> reported = new HashSet<>();

        /** The number of completed iterations of each task that has not been rolled back. */
        private final Map<TaskIndex, Integer> reached = new HashMap<>();

        private int acts;
        private TaskEnd lastCounted = TaskEnd.SKIPPED;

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

    private final Map<String, HostState> hosts = new LinkedHashMap<>();
    private final Set<String> changingHosts = new LinkedHashSet<>();
    private List<PlayPlan> plays = List.of();
    private Optional<Plan> plan = Optional.empty();
    private Optional<RollbackRecipe> rollback = Optional.empty();
    private boolean leftForUndo;

    /** The task of each ledger entry whose rollback has begun. */
    private final Map<Long, Place> reverting = new HashMap<>();

    /** The state after these events. */
    public static RunState after(List<Event> events) {
        RunState state = new RunState();
        events.forEach(state::apply);
        return state;
    }

    private HostState of(String host) {
        return hosts.computeIfAbsent(host, _ -> new HostState());
    }

    synchronized void apply(Event event) {
        switch (event) {
            case Event.RunStarted started -> {
                plan = Optional.of(started.plan());
                plays = started.plan().plays();
                plays.forEach(play -> play.hosts().forEach(this::of));
                started.plan().resumed().entries().stream()
                        .filter(Entry::isOpen)
                        .forEach(entry -> {
                            of(entry.place().host()).acts++;
                            of(entry.place().host()).status = HostStatus.PARTLY;
                        });
                for (PlayPlan play : plays) {
                    for (TaskPlan task : play.tasks()) {
                        TaskIndex change = new TaskIndex(play.number(), task.number());
                        task.changedEarlier().forEach(host -> {
                            of(host).changed.add(change);
                            of(host).reported.add(change);
                        });
                    }
                }
            }
            case Event.PlayStarted started -> {
                changingHosts.clear();
                started.hosts().forEach(this::enterPlay);
            }
            case Event.ActStarted started when started.act().kind().changes() && !started.remedy() -> start(started);
            case Event.BatchFailed failed -> leftForUndo |= !failed.rollsBack();
            case Event.RollbackChanged changed -> rollback = changed.rollback();
            case Event.ChangeStarted started ->
                changingHosts.add(started.place().host());
            case Event.ActRefused refused -> refuse(refused);
            case Event.TaskEnded ended -> end(ended.place(), ended.end());
            case Event.HostDone done -> {
                changingHosts.remove(done.host());
                of(done.host()).finished.clear();
                of(done.host()).open.clear(); // what a rescued failure has left
                of(done.host()).status = HostStatus.DONE;
            }
            case Event.UndoStarted started -> {
                HostState host = of(started.host());
                host.finished.putAll(host.open);
                host.open = host.finished;
                host.open.keySet().forEach(place -> host.reached.remove(place.taskIndex()));
                host.finished = new LinkedHashMap<>();
            }
            case Event.UndoStepStarted step -> {
                of(step.place().host()).undoing.add(step.place().taskIndex());
                step.entry().ifPresent(id -> reverting.put(id, step.place()));
            }
            case Event.UndoProgressed progressed
            when progressed.reached() == Entry.Reversal.VERIFIED ->
                progressed.entries().stream()
                        .map(reverting::remove)
                        .filter(Objects::nonNull)
                        .forEach(place -> of(place.host()).changed.remove(place.taskIndex()));
            case Event.HostLost lost -> of(lost.host()).status = HostStatus.UNREACHABLE;
            case Event.UndoEnded ended -> {
                HostState host = of(ended.host());
                host.open.clear();
                // A change that may still be in place keeps its follow-ups due.
                if (ended.stuck().isEmpty()) {
                    host.changed.removeAll(host.undoing);
                }
                host.undoing.clear();
                leftForUndo |= ended.pointOfNoReturn();
                host.status = undone(ended, host.status);
            }
            case Event.RunEnded ended -> ended.hosts().forEach(host -> of(host.host()).status = host.standing());
            default -> {}
        }
    }

    /** Resets the status of a host that finished an earlier play and is now starting another. */
    private void enterPlay(String name) {
        HostState host = of(name);
        if (host.status == HostStatus.DONE) {
            host.status = host.acts > 0 ? HostStatus.PARTLY : HostStatus.UNTOUCHED;
        }
    }

    private void start(Event.ActStarted started) {
        HostState host = of(started.place().host());
        host.acts++;
        host.changed.add(started.place().taskIndex());
        host.status = HostStatus.PARTLY;
        host.open.computeIfAbsent(started.place(), _ -> new TreeMap<>()).put(started.number(), started.act());
    }

    private void refuse(Event.ActRefused refused) {
        HostState host = of(refused.place().host());
        Map<Integer, Act> open = host.open.getOrDefault(refused.place(), Map.of());
        if (open.containsKey(refused.number())) {
            open.remove(refused.number());
            host.acts--;
            if (open.isEmpty()) {
                host.changed.remove(refused.place().taskIndex());
            }
        }
        if (host.acts == 0) {
            host.status = HostStatus.UNTOUCHED;
        }
    }

    /** Records the end of a task. A failed task counts as unfinished until it is rolled back. */
    private void end(Place place, TaskEnd end) {
        HostState host = of(place.host());
        boolean countsLoopOnce =
                plan.filter(approved -> approved.request().ansible()).isPresent();
        host.count(end, countsLoopOnce && place.iteration() > 0);
        if (end == TaskEnd.CHANGED) {
            host.reported.add(place.taskIndex());
        } else if (end == TaskEnd.SAME && !host.reported.contains(place.taskIndex())) {
            host.changed.remove(place.taskIndex()); // `changed_when` was false
        }
        if (end != TaskEnd.FAILED) {
            Map<Integer, Act> acts = host.open.remove(place);
            if (acts != null) {
                host.finished.put(place, acts);
            }
            host.reached.put(place.taskIndex(), place.iteration() + 1);
        }
    }

    private HostStatus undone(Event.UndoEnded ended, HostStatus before) {
        if (ended.stuck().isEmpty()) {
            // An undo has no play to finish, and the operator has approved what it leaves.
            return ended.partly() && plan().resumed().undoing().isEmpty() ? HostStatus.PARTLY : HostStatus.PUT_BACK;
        }
        boolean unreachable = ended.stuck().get().kind() == Failure.Kind.UNREACHABLE;
        return unreachable && before == HostStatus.UNREACHABLE ? HostStatus.UNREACHABLE : HostStatus.STUCK;
    }

    /** Returns the run's plan. The run must have started. */
    public synchronized Plan plan() {
        return plan.orElseThrow();
    }

    /** Every host with its state, in the plan's order. */
    public synchronized List<HostSummary> hosts() {
        List<HostSummary> all = new ArrayList<>();
        hosts.forEach((name, host) -> all.add(new HostSummary(
                name,
                host.status,
                host.count(TaskEnd.CHANGED),
                host.count(TaskEnd.SAME),
                host.count(TaskEnd.SKIPPED))));
        return all;
    }

    /** Returns how to roll back the current play, if that is known. */
    public synchronized Optional<RollbackRecipe> rollback() {
        return rollback;
    }

    /** Whether a failure has deliberately left changes in place that {@code undo} can revert. */
    synchronized boolean isLeftForUndo() {
        return leftForUndo;
    }

    /** The hosts that have started a change in the current play and have not finished the play. */
    synchronized List<String> changingHosts() {
        return List.copyOf(changingHosts);
    }

    /** Returns the hosts with the given status. */
    public synchronized List<String> hosts(HostStatus status) {
        return hosts.entrySet().stream()
                .filter(host -> host.getValue().status == status)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether anything was changed for any host. */
    public synchronized boolean isChanged() {
        return hosts.values().stream().anyMatch(host -> host.acts > 0);
    }

    /** Returns a line for each change that is started but neither finished nor rolled back. */
    public synchronized List<String> unfinished() {
        List<String> lines = new ArrayList<>();
        hosts.forEach((name, host) -> host.open.forEach((place, acts) -> {
            if (!acts.isEmpty()) {
                lines.add(name + "  " + Entry.line(place.title(), List.copyOf(acts.values())));
            }
        }));
        return lines;
    }

    /** Returns the tasks that a new run would skip if this one ended now. */
    public synchronized MissedFollowUps missedFollowUps() {
        List<String> lines = new ArrayList<>();

        for (PlayPlan play : plays) {
            for (TaskPlan task : play.tasks()) {
                for (TaskPlan.HostPlan hostPlan : task.hostPlans()) {
                    HostState host = of(hostPlan.host());
                    List<TaskIndex> changed = task.follows().stream()
                            .filter(host.changed::contains)
                            .toList();
                    TaskIndex own = new TaskIndex(play.number(), task.number());
                    if (!changed.isEmpty()
                            && !hostPlan.iterations().stream().allMatch(PlannedOutcome.Same.class::isInstance)
                            && host.reached.getOrDefault(own, 0)
                                    < hostPlan.iterations().size()) {
                        lines.add(hostPlan.host() + "  \"" + task.title() + "\"");
                    }
                }
            }
        }
        return new MissedFollowUps(lines);
    }
}
