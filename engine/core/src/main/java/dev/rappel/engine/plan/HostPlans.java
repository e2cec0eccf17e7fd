package dev.rappel.engine.plan;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;

/** An immutable list of a task's host plans that finds a host in constant time. */
final class HostPlans extends AbstractList<TaskPlan.HostPlan> implements RandomAccess {
    private final List<TaskPlan.HostPlan> plans;
    private final Map<String, TaskPlan.HostPlan> byHost = new HashMap<>();

    private HostPlans(List<TaskPlan.HostPlan> plans) {
        this.plans = List.copyOf(plans);
        plans.forEach(plan -> byHost.putIfAbsent(plan.host(), plan));
    }

    static HostPlans of(List<TaskPlan.HostPlan> plans) {
        return plans instanceof HostPlans indexed ? indexed : new HostPlans(plans);
    }

    Optional<TaskPlan.HostPlan> on(String host) {
        return Optional.ofNullable(byHost.get(host));
    }

    @Override
    public TaskPlan.HostPlan get(int index) {
        return plans.get(index);
    }

    @Override
    public int size() {
        return plans.size();
    }
}
