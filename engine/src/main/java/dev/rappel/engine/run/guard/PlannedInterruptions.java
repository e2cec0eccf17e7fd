package dev.rappel.engine.run.guard;

import dev.rappel.engine.module.Handover;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.Modules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The planned interruptions of a play, indexed by host. Built once per play, so that a partition or
 * batch never scans the whole plan.
 */
public final class PlannedInterruptions {
    private final Map<String, Set<String>> peers = new HashMap<>();
    private final Set<String> leaders = new HashSet<>();

    /** The hosts on which a task that could not be evaluated at plan time may interrupt a service. */
    private final Set<String> undecided = new HashSet<>();

    private final Map<String, Integer> lastStart;
    private final Set<String> repairedFirst;
    private final Map<String, Set<String>> services = new HashMap<>();
    private final boolean switchover;

    public PlannedInterruptions(Play play, PlayPlan plan, Modules modules) {
        this.lastStart = plan.startsFirst();
        this.repairedFirst = plan.repairedFirst();
        this.switchover = plan.clusters().stream()
                .anyMatch(cluster -> cluster.handover().equals(Optional.of(Handover.SWITCHOVER)));
        for (GuardedCluster cluster : plan.clusters()) {
            cluster.hosts()
                    .forEach(host ->
                            services.computeIfAbsent(host, _ -> new HashSet<>()).add(cluster.service()));
            cluster.hosts()
                    .forEach(host ->
                            peers.computeIfAbsent(host, _ -> new HashSet<>()).addAll(cluster.hosts()));
            cluster.leader().ifPresent(leaders::add);
        }
        for (TaskPlan planned : plan.tasks()) {

            List<String> later = planned.hostPlans().stream()
                    .filter(hostPlan -> hostPlan.iterations().stream().anyMatch(PlannedOutcome.Later.class::isInstance))
                    .map(TaskPlan.HostPlan::host)
                    .toList();
            if (later.isEmpty()) {
                continue;
            }
            Task task = play.tasks().get(planned.number());
            if (modules.module(task.module()).mayDisrupt(task.argumentSources())) {
                undecided.addAll(later);
            }
        }
    }

    /** Whether the play has no planned or possible interruptions. */
    public boolean isEmpty() {
        return peers.isEmpty() && undecided.isEmpty() && repairedFirst.isEmpty();
    }

    /** Whether the plan includes a switchover. */
    public boolean hasSwitchover() {
        return switchover;
    }

    /** Whether the play may interrupt this service on the host. */
    public boolean mayInterrupt(String host, String service) {
        return undecided.contains(host) || services.getOrDefault(host, Set.of()).contains(service);
    }

    /** Whether the host led its cluster when the plan was made. */
    public boolean isLeader(String host) {
        return leaders.contains(host);
    }

    /**
     * Whether the play interrupts this host and another of {@code hosts} that may be in the same
     * cluster.
     */
    public boolean hasPeerIn(List<String> hosts, String host) {
        Set<String> candidates = peers.getOrDefault(host, undecided);
        return candidates.contains(host)
                && hosts.stream().anyMatch(other -> !other.equals(host) && candidates.contains(other));
    }

    /** Whether a host is one of {@link PlayPlan#startsFirst} or {@link PlayPlan#repairedFirst}. */
    public boolean startsFirst(String host) {
        return lastStart.containsKey(host) || repairedFirst.contains(host);
    }

    /**
     * Returns the index of the last task that starts a service on the host, or -1 if the host is not one of
     * {@link PlayPlan#startsFirst}.
     */
    public int lastStart(String host) {
        return lastStart.getOrDefault(host, -1);
    }
}
