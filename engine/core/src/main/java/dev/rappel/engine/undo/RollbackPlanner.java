package dev.rappel.engine.undo;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resume.RepeatWarning;
import dev.rappel.engine.plan.resume.RepeatedCommands;
import dev.rappel.engine.plan.resume.ReplayedValues;
import dev.rappel.engine.playbook.model.Hook;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans a run that reverts changes: an {@code undo}, or the rest of a rollback that was killed. The plan has the plays
 * and tasks of the playbook, of which only {@code always} tasks and hooks run. The first play ends with the lines of each host's
 * {@link Reversal}, in the order of execution, as tasks without a module.
 */
public final class RollbackPlanner {
    private static final Allowance ANYTHING =
            new Allowance(List.of(new Permit(new PermitScope.Anything(), Cause.NONE)));

    private final List<Play> plays;
    private final Inventory inventory;
    private final CallResolver calls;
    private final LearnedValues values = new LearnedValues();
    private final Ledger ledger;
    private final Parallel parallel;
    private final UndoCheck check;

    /** The hosts on which each task of an {@code always} or a hook is due. */
    private final Map<TaskIndex, Map<String, TaskPlan.HostPlan>> due = new HashMap<>();

    private final List<Notice> repeatedCommands = new ArrayList<>();

    /** The hosts whose plans have a task with this title at this position share a task of the plan. */
    private record Position(int index, String title) {}

    public RollbackPlanner(List<Play> plays, Inventory inventory, CallResolver calls, Hosts hosts, int forks) {
        this.plays = plays;
        this.inventory = inventory;
        this.calls = calls;
        this.ledger = calls.ledger();
        this.parallel = new Parallel(forks);
        this.check = new UndoCheck(plays, inventory, calls, hosts, values);
    }

    public List<PlayPlan> plan() throws Failure, InterruptedException {
        ReplayedValues.restore(plays, ledger, inventory, values);
        Map<String, List<HostRecord>> records =
                ledger.records().stream().collect(Collectors.groupingBy(HostRecord::host));
        if (hasTasks()) {
            ledger.openHooks().stream()
                    .filter(open -> open.play() != Place.REMOVED)
                    .forEach(open -> addHook(open.play(), open.host(), Hook.AFTER));
        }
        return ledger.undoing().isEmpty() ? rollback(records) : undo(records);
    }

    private List<PlayPlan> undo(Map<String, List<HostRecord>> records) throws Failure, InterruptedException {
        SequencedMap<String, List<Entry>> changes = ledger.toUndo();
        UndoCheck.Result result = check.of(changes, records, parallel);
        if (hasTasks()) {
            for (String host : result.lines().keySet()) {
                playsAround(result.interrupting().getOrDefault(host, List.of()), changes.getOrDefault(host, List.of()))
                        .forEach(play -> addBothHooks(play, host));
            }
        }
        for (Ledger.DueBlocks open : ledger.due()) {
            List<Reversal.Line> lines = result.lines().get(open.host());
            if (lines != null
                    && ledger.undoOptions().runsAlways()
                    && !open.blocks().isEmpty()) {
                addAlways(open.play(), open.host(), open.blocks());
            } else if (lines != null) {
                open.titles()
                        .forEach(
                                title -> lines.add(
                                        new Reversal.Line(
                                                new Place(0, Place.REMOVED, 0, open.host(), title),
                                                new PlannedOutcome.Same(
                                                        Optional.of(
                                                                "this `always` task is due, and cannot run without its playbook and variables")))));
            }
        }
        return plays(
                result.lines(),
                "Undo " + ledger.origin(),
                "one host at a time",
                result.clusters(),
                result.notices().and(Notices.of(repeatedCommands)));
    }

    /**
     * Returns the plays whose hooks surround a host's undo: for each service that it interrupts, the last play with hooks
     * that has changed that service. The undo restarts a service once, however many plays have done so.
     */
    private NavigableSet<Integer> playsAround(List<Entry> interrupting, List<Entry> recorded) {
        // The recorded changes count too, because the reversal keeps only the oldest of several restarts.
        List<Entry> candidates = Stream.concat(interrupting.stream(), recorded.stream())
                .filter(change -> plays.get(change.place().play()).hasHooks())
                .toList();
        NavigableSet<Integer> around = new TreeSet<>();
        for (Entry interruption : interrupting) {
            for (Disruption.Target target : interruption.undoTargets()) {
                candidates.stream()
                        .filter(change -> change.undoTargets().contains(target))
                        .mapToInt(change -> change.place().play())
                        .max()
                        .ifPresent(around::add);
            }
        }
        return around;
    }

    private List<PlayPlan> rollback(Map<String, List<HostRecord>> records) throws InterruptedException {
        Map<String, List<Entry>> entries = ledger.entries().stream()
                .collect(Collectors.groupingBy(entry -> entry.place().host()));
        SequencedMap<String, List<Reversal.Line>> byHost = new LinkedHashMap<>();
        for (BatchFailure failure : ledger.failures()) {
            for (BatchFailure.HostState host : failure.hosts()) {
                List<Entry> all = entries.getOrDefault(host.host(), List.of());
                RollbackScope scope = RollbackScope.of(
                        all.stream().filter(Entry::isOpen).toList(),
                        host.failure().isPresent());
                List<Reversal.Line> lines = byHost.computeIfAbsent(host.host(), _ -> new ArrayList<>());
                // Whatever stops the rollback, the run must reach it and end as the killed one would have.
                try {
                    check.planner().rollback(scope, all, records.getOrDefault(host.host(), List.of())).lines().stream()
                            .filter(line -> !(line.outcome() instanceof PlannedOutcome.Blocked))
                            .forEach(lines::add);
                } catch (Failure unobserved) {
                    scope.reverted()
                            .reversed()
                            .forEach(change -> lines.add(Reversal.Line.acts(
                                    change,
                                    change.acts().stream()
                                            .flatMap(act -> ReversedActs.of(act, _ -> true, _ -> false, false).stream())
                                            .toList())));
                }
                addAlways(failure.play(), host.host(), host.blocks());
            }
        }
        // No hazard may keep a host from being restored. The run then stops before the command instead.
        boolean restores = byHost.values().stream()
                .flatMap(List::stream)
                .anyMatch(line -> line.outcome().changes());
        return plays(
                byHost,
                "Rollback",
                "finishes the rollback that followed the failure on "
                        + ledger.failures().getFirst().culprit(),
                List.of(),
                restores ? Notices.NONE : Notices.of(repeatedCommands));
    }

    /** An {@code undo} also works without the playbook or its variables, but can then run none of its tasks. */
    private boolean hasTasks() {
        return !ledger.isUndo() || ledger.undoOptions().runsAlways();
    }

    /** Adds the hooks around an interruption, as {@code HookRun} will continue them. */
    private void addBothHooks(int play, String host) {
        OpenHooks.Stage stage =
                ledger.openHooks(play, host).map(OpenHooks::stage).orElse(OpenHooks.Stage.CLOSED);
        switch (stage) {
            case BEFORE_FINISHED -> addHook(play, host, Hook.AFTER);
            case BEFORE_BEGUN -> Stream.of(Hook.values()).forEach(hook -> addHook(play, host, hook));
            // Both start over, whatever has run before.
            case AFTER_BEGUN, CLOSED ->
                Stream.of(Hook.values())
                        .flatMap(hook -> plays.get(play).indexesOf(hook).stream())
                        .forEach(number -> addTask(play, host, number, knownLater(play, number)));
        }
    }

    private void addHook(int play, String host, Hook hook) {
        addTasks(play, host, plays.get(play).indexesOf(hook).stream().mapToInt(Integer::intValue));
    }

    private void addAlways(int play, String host, List<BatchFailure.OpenBlock> blocks) {
        addTasks(play, host, blocks.stream().flatMapToInt(block -> IntStream.range(block.always(), block.end())));
    }

    private void addTasks(int play, String host, IntStream numbers) {
        numbers.forEach(number -> {
            Task task = plays.get(play).tasks().get(number);
            addTask(play, host, number, RepeatWarning.addTo(knownLater(play, number), calls, task, host));
            repeatedCommands.addAll(
                    RepeatedCommands.ofUnknownCall(calls, task, host).all());
        });
    }

    private PlannedOutcome.Later knownLater(int play, int number) {
        boolean isFirst = plays.get(play).indexesOf(Hook.BEFORE).contains(number);
        return new PlannedOutcome.Later(isFirst ? "the host's turn has begun" : "the rollback");
    }

    /** Such a task is known later, so it may do anything. */
    private void addTask(int play, String host, int number, PlannedOutcome.Later later) {
        due.computeIfAbsent(new TaskIndex(play, number), _ -> new LinkedHashMap<>())
                .put(host, new TaskPlan.HostPlan(host, List.of(later), ANYTHING));
    }

    private static String title(Task task) {
        return CallResolver.title(task, _ -> new NameBindings.Unknown());
    }

    private List<PlayPlan> plays(
            SequencedMap<String, List<Reversal.Line>> lines,
            String title,
            String policy,
            List<GuardedCluster> clusters,
            Notices notices) {
        List<PlayPlan> plans = new ArrayList<>();
        for (Play play : plays) {
            List<TaskPlan> tasks = new ArrayList<>();
            for (Task task : play.tasks()) {
                tasks.add(new TaskPlan(
                                tasks.size(),
                                title(task),
                                task.module().name(),
                                task.span().at(),
                                List.copyOf(due.getOrDefault(new TaskIndex(plans.size(), tasks.size()), Map.of())
                                        .values()))
                        .in(task.hook()));
            }
            boolean first = plans.isEmpty();
            if (first) {
                byPosition(lines)
                        .forEach((position, hosts) ->
                                tasks.add(new TaskPlan(tasks.size(), position.title(), "", "", hosts)));
            }
            plans.add(new PlayPlan(
                            plans.size(),
                            first ? title : play.title(),
                            policy,
                            true,
                            List.copyOf(lines.keySet()),
                            tasks,
                            play.allowOutage(),
                            clusters)
                    .withAdded(first ? notices : Notices.NONE));
        }
        return plans;
    }

    private static Map<Position, List<TaskPlan.HostPlan>> byPosition(Map<String, List<Reversal.Line>> byHost) {
        Map<Position, List<TaskPlan.HostPlan>> tasks =
                new TreeMap<>(Comparator.comparingInt(Position::index).thenComparing(Position::title));
        byHost.forEach((host, lines) -> {
            for (int start = 0, index = 0; start < lines.size(); index++) {
                String title = lines.get(start).place().title();
                List<PlannedOutcome> outcomes = lines.subList(start, lines.size()).stream()
                        .takeWhile(line -> line.place().title().equals(title))
                        .map(Reversal.Line::outcome)
                        .toList();
                tasks.computeIfAbsent(new Position(index, title), _ -> new ArrayList<>())
                        .add(new TaskPlan.HostPlan(host, outcomes));
                start += outcomes.size();
            }
        });
        return tasks;
    }
}
