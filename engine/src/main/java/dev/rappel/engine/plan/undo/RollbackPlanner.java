package dev.rappel.engine.plan.undo;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Undo;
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
import dev.rappel.engine.plan.resolve.ReplayedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Plans a run that reverts changes: an {@code undo}, or the rest of a rollback that was killed. The plan has the plays and
 * tasks of the playbook, and shows under each task how its changes are reverted.
 */
public final class RollbackPlanner {
    private final List<Play> plays;
    private final Inventory inventory;
    private final CallResolver calls;
    private final Hosts hosts;
    private final LearnedValues values = new LearnedValues();
    private final Ledger ledger;
    private final Parallel parallel;

    /** The outcomes by play, task and host. */
    private final Map<Integer, Map<Integer, SequencedMap<String, List<PlannedOutcome>>>> outcomes = new HashMap<>();

    public RollbackPlanner(List<Play> plays, Inventory inventory, CallResolver calls, Hosts hosts, int forks) {
        this.plays = plays;
        this.inventory = inventory;
        this.calls = calls;
        this.hosts = hosts;
        this.ledger = calls.ledger();
        this.parallel = new Parallel(forks);
    }

    public List<PlayPlan> plan() throws Failure, InterruptedException {
        ReplayedValues.restore(plays, ledger, inventory, values);
        return ledger.undoing().isEmpty() ? rollback() : undo();
    }

    private List<PlayPlan> undo() throws Failure, InterruptedException {
        SequencedMap<String, List<Entry>> changes = ledger.undoable();
        changes.keySet().retainAll(Set.copyOf(ledger.undoing()));
        UndoCheck.Result check = new UndoCheck(plays, inventory, calls, hosts, values).of(changes, parallel);
        for (List<Entry> entries : changes.values()) {
            for (Entry entry : entries) {
                PlannedOutcome blocker = check.blockers().get(entry);
                add(entry.place(), blocker != null ? blocker : reversed(entry));
            }
        }
        return plays(check.order(), "undo: one host at a time, newest change first", check.clusters());
    }

    private List<PlayPlan> rollback() {
        Map<String, List<Entry>> open = ledger.entries().stream()
                .filter(entry -> !entry.has(Entry.Mark.PERMANENT) && entry.isOpen())
                .collect(Collectors.groupingBy(entry -> entry.place().host()));
        SequencedSet<String> hosts = new LinkedHashSet<>();
        for (BatchFailure failure : ledger.failures()) {
            for (BatchFailure.HostState host : failure.hosts()) {
                hosts.add(host.host());
                RollbackScope.of(
                                open.getOrDefault(host.host(), List.of()),
                                host.failure().isPresent())
                        .reverted()
                        .forEach(entry -> add(entry.place(), reversed(entry)));
                host.blocks().stream()
                        .flatMapToInt(block -> IntStream.range(block.always(), block.end()))
                        .forEach(task -> add(
                                new Place(failure.play(), task, 0, host.host(), ""),
                                calls.notingRepeat(
                                        new PlannedOutcome.Later("the rollback"),
                                        plays.get(failure.play()).tasks().get(task),
                                        host.host())));
            }
        }
        String culprit = ledger.failures().getFirst().culprit();
        return plays(List.copyOf(hosts), "finishes the rollback that followed the failure on " + culprit, List.of());
    }

    private void add(Place place, PlannedOutcome outcome) {
        outcomes.computeIfAbsent(place.play(), _ -> new HashMap<>())
                .computeIfAbsent(place.task(), _ -> new LinkedHashMap<>())
                .computeIfAbsent(place.host(), _ -> new ArrayList<>())
                .add(outcome);
    }

    private static PlannedOutcome reversed(Entry entry) {
        if (entry.undo() instanceof Undo.Impossible(String why)) {
            return new PlannedOutcome.Same(Optional.of("cannot be undone: " + why));
        }
        return entry.isInEffect() && entry.undo() instanceof Undo.Steps
                ? new PlannedOutcome.Acts(
                        entry.acts().reversed().stream()
                                .map(RollbackPlanner::reversed)
                                .toList(),
                        Optional.empty(),
                        new TreeSet<>())
                : new PlannedOutcome.Same();
    }

    static Act reversed(Act act) {
        Act.Kind kind = switch (act.kind()) {
            case CREATE -> Act.Kind.REMOVE;
            case REMOVE -> Act.Kind.CREATE;
            default ->
                Entry.stopsService(act) ? Act.Kind.CHANGE : act.startsService() ? Act.Kind.INTERRUPT : act.kind();
        };
        String description = switch (kind) {
            case CREATE -> "restore";
            case REMOVE -> "remove, unless it holds data that exists nowhere else";
            case INTERRUPT ->
                act.startsService() ? "return to its previous state" : act.reloadsService() ? "reload" : "restart";
            default -> Entry.stopsService(act) ? "start" : "revert the change (" + act.description() + ")";
        };
        return new Act(
                kind,
                act.subject(),
                description,
                act.difference().map(diff -> new Act.Difference(diff.after(), diff.before())),
                kind == Act.Kind.INTERRUPT,
                List.of());
    }

    private List<PlayPlan> plays(List<String> hosts, String policy, List<GuardedCluster> clusters) {
        List<PlayPlan> plans = new ArrayList<>();
        for (Play play : plays) {
            Map<Integer, SequencedMap<String, List<PlannedOutcome>>> byTask =
                    outcomes.getOrDefault(plans.size(), Map.of());
            List<TaskPlan> tasks = new ArrayList<>();
            for (Task task : play.tasks()) {
                String title = CallResolver.title(task, _ -> new NameBindings.Unknown());
                tasks.add(task(
                        tasks.size(), title, task.module().name(), task.span().at(), byTask.get(tasks.size())));
            }
            if (byTask.containsKey(Place.REMOVED)) {
                tasks.add(
                        task(tasks.size(), "tasks that the playbook no longer has", "", "", byTask.get(Place.REMOVED)));
            }
            plans.add(new PlayPlan(
                    plans.size(),
                    play.title(),
                    policy,
                    true,
                    hosts,
                    tasks,
                    play.allowOutage(),
                    byTask.isEmpty() ? List.of() : clusters));
        }
        return plans;
    }

    private static TaskPlan task(
            int number, String title, String module, String where, @Nullable Map<String, List<PlannedOutcome>> byHost) {
        List<TaskPlan.HostPlan> hostPlans = new ArrayList<>();
        if (byHost != null) {
            byHost.forEach((host, iterations) -> hostPlans.add(hostPlan(host, iterations)));
        }
        return new TaskPlan(number, title, module, where, hostPlans);
    }

    /** Only the {@code always} tasks run as tasks. They are known later, so they may do anything. */
    private static TaskPlan.HostPlan hostPlan(String host, List<PlannedOutcome> iterations) {
        TaskPlan.HostPlan plan = new TaskPlan.HostPlan(host, iterations);
        return iterations.stream().anyMatch(PlannedOutcome.Later.class::isInstance)
                ? plan.withAllowance(new Allowance(List.of(new Permit(new PermitScope.Anything(), Cause.NONE))))
                : plan;
    }
}
