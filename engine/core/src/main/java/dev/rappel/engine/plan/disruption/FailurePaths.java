package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.plan.order.BlockFlow;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.BlockSection;
import dev.rappel.engine.playbook.model.Notification;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows each host's {@link BlockFlow} while a play is planned, and hides the values that depend on it.
 *
 * <p>A plan predicts the path on which no task fails, so a rescue does not affect the predictions of later tasks. Values
 * are the exception: a host may leave a body at any task, so what the body sets is unknown in the block's other parts
 * and, if the block has a rescue, after it. If a task of a body already fails during planning, the predicted path leads
 * through the rescue instead, and the rest of the body is left to the run.
 *
 * <p>The queries may be called concurrently while a task is planned.
 */
public final class FailurePaths {
    private record Variable(String host, String name) {}

    private final Play play;
    private final List<Host> hosts;
    private final LearnedValues values;

    private final Map<String, BlockFlow> flows = new HashMap<>();

    /** The hosts on which the current task fails. */
    private final Set<String> failing = new HashSet<>();

    /** The variables that the body of each block has modified. */
    private final Map<String, Set<Variable>> modified = new HashMap<>();

    /** The values that are unknown only until the end of a block's {@code always}, by block. */
    private final Map<String, Map<Variable, Value>> suspended = new HashMap<>();

    /** The variables that the current task may modify, with their values before it. */
    private Map<Variable, NameBindings.Bound> before = Map.of();

    public FailurePaths(Play play, List<Host> hosts, LearnedValues values) {
        this.play = play;
        this.hosts = List.copyOf(hosts);
        this.values = values;
        hosts.forEach(host -> flows.put(host.name(), new BlockFlow(play.tasks(), 0)));
    }

    /** Whether only the run can tell if a host reaches the current task. */
    public boolean isDeferred(int task, String host) {
        BlockFlow flow = Objects.requireNonNull(flows.get(host));
        return play.runsOnlyOnFailure(play.tasks().get(task)) || flow.next() != task || flow.isUnwinding();
    }

    /** Whether the current task follows a failure that the plan does not predict. */
    public boolean isOffPath(int task, String host) {
        BlockFlow flow = Objects.requireNonNull(flows.get(host));
        Task current = play.tasks().get(task);
        return current.isRescue() ? flow.next() != task : play.runsOnlyOnFailure(current) && !flow.hasRescued();
    }

    /** Records that the current task fails on a host, and is rescued. */
    public void predictFailure(String host) {
        failing.add(host);
    }

    /** Prepares the values that a task sees, and evaluates the includes that start at it. */
    public void enter(int number) {
        Task task = play.tasks().get(number);
        if (task.isRescue()) {
            variables(BlockSection.FAILURE_VARIABLES).forEach(this::markUnknown);
        }
        Map<Variable, NameBindings.Bound> notifications = snapshot(task, notifications(task));
        hosts.forEach(host -> IncludeConditionEvaluator.enter(play, number, host, values));
        notifications.forEach((variable, pending) -> {
            if (pending.equals(find(variable)) || pending instanceof NameBindings.Absent) {
                return;
            }
            // A host that skips this flush keeps its notification.
            if (task.isRescue()) {
                restore(variable, pending);
            } else {
                blocks(task, BlockSection.Part.BODY).filter(play::hasRescue).forEach(block -> modify(block, variable));
            }
        });
        before = snapshot(task, assignedBy(task));
    }

    /** Records what a task has set, and ends the parts of blocks that end with it. */
    public void leave(int number) {
        Task task = play.tasks().get(number);
        flows.forEach((host, flow) -> {
            if (flow.next() == number && failing.contains(host) && flow.canRescue()) {
                flow.rescue();
            } else if (flow.next() == number) {
                flow.succeeded();
            }
        });
        failing.clear();
        before.forEach((variable, value) -> {
            suspended.values().forEach(hidden -> hidden.remove(variable));
            if (!value.equals(find(variable))) {
                blocks(task, BlockSection.Part.BODY).forEach(block -> modify(block, variable));
            }
        });
        List<BlockSection> next =
                number + 1 < play.tasks().size() ? play.tasks().get(number + 1).sections() : List.of();
        for (BlockSection section : task.sections().reversed()) {
            if (!next.contains(section)) {
                end(section, next);
            }
        }
    }

    private void end(BlockSection section, List<BlockSection> next) {
        String block = section.block();
        Set<Variable> uncertain = Objects.requireNonNullElse(modified.remove(block), Set.of());
        if (next.contains(new BlockSection(block, BlockSection.Part.RESCUE))) {
            uncertain.forEach(this::markUnknown);
        } else if (next.contains(new BlockSection(block, BlockSection.Part.ALWAYS))) {
            // Without a rescue, a host continues after the block only if it has run the whole body.
            for (Variable variable : uncertain) {
                if (find(variable) instanceof NameBindings.Known(Value value)) {
                    suspended.computeIfAbsent(block, _ -> new HashMap<>()).put(variable, value);
                }
                markUnknown(variable);
            }
        } else {
            Objects.requireNonNullElse(suspended.remove(block), Map.<Variable, Value>of())
                    .forEach((variable, value) -> values.put(variable.host(), variable.name(), value));
        }
    }

    private void modify(String block, Variable variable) {
        modified.computeIfAbsent(block, _ -> new HashSet<>()).add(variable);
    }

    private Map<Variable, NameBindings.Bound> snapshot(Task task, Collection<String> names) {
        return task.sections().isEmpty()
                ? Map.of()
                : variables(names).collect(Collectors.toMap(variable -> variable, this::find));
    }

    private Stream<Variable> variables(Collection<String> names) {
        return hosts.stream().flatMap(host -> names.stream().map(name -> new Variable(host.name(), name)));
    }

    private NameBindings.Bound find(Variable variable) {
        return values.bindings(variable.host()).find(variable.name());
    }

    private void markUnknown(Variable variable) {
        values.markUnknown(variable.host(), variable.name());
    }

    private void restore(Variable variable, NameBindings.Bound bound) {
        if (bound instanceof NameBindings.Known(Value value)) {
            values.put(variable.host(), variable.name(), value);
        } else {
            markUnknown(variable);
        }
    }

    private static Set<String> assignedBy(Task task) {
        Set<String> names = new HashSet<>(task.assignedNames());
        task.register().ifPresent(names::add);
        return names;
    }

    private static Set<String> notifications(Task task) {
        return task.includes().stream()
                .flatMap(include -> include.notification().stream())
                .map(Notification::variable)
                .collect(Collectors.toSet());
    }

    private static Stream<String> blocks(Task task, BlockSection.Part part) {
        return task.sections().stream()
                .filter(section -> section.part() == part)
                .map(BlockSection::block);
    }
}
