package dev.rappel.engine.plan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Tracks on which hosts the tasks planned so far may have effects that their acts do not declare. */
final class SideEffects {
    /** Under which inventory name a side effect may precede a task. */
    enum Source {
        NONE,
        OTHER_NAME,
        SAME_NAME
    }

    private final UnaryOperator<String> machines;
    private final Set<String> hosts = new HashSet<>();
    private final Map<String, Set<String>> namesByMachine = new HashMap<>();
    private boolean onAnyHost;

    SideEffects(UnaryOperator<String> machines) {
        this.machines = machines;
    }

    /** Adds a task as seen by the later tasks of its own hosts. */
    void addForOwnHosts(TaskPlan task) {
        hostsWithSideEffects(task).forEach(hosts::add);
    }

    /**
     * Adds a task as seen by other hosts, which it may overtake.
     *
     * @param elsewhere whether it may run on other hosts than it is planned for
     */
    void addForOtherHosts(TaskPlan task, boolean elsewhere) {
        hostsWithSideEffects(task).forEach(host -> {
            onAnyHost |= elsewhere;
            namesByMachine
                    .computeIfAbsent(machines.apply(host), _ -> new HashSet<>())
                    .add(host);
        });
    }

    /** @param elsewhere whether the task may run on another host than this one */
    Source source(String host, boolean elsewhere) {
        if (onAnyHost || hosts.contains(host) || (elsewhere && !namesByMachine.isEmpty())) {
            return Source.SAME_NAME;
        }
        boolean otherName = namesByMachine.getOrDefault(machines.apply(host), Set.of()).stream()
                .anyMatch(name -> !name.equals(host));
        return otherName ? Source.OTHER_NAME : Source.NONE;
    }

    /** A rescue counts even if it only reads, because it follows a failure. */
    private static Stream<String> hostsWithSideEffects(TaskPlan task) {
        return task.hostPlans().stream()
                .filter(host -> task.onFailure()
                        || (!task.readOnly() && host.iterations().stream().anyMatch(PlannedOutcome::isUnpredictable)))
                .map(TaskPlan.HostPlan::host);
    }
}
