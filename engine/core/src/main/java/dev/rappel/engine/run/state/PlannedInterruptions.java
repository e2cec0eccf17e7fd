package dev.rappel.engine.run.state;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.Modules;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The planned interruptions of a play, indexed by host. Built once per play, so that a partition or
 * batch never scans the whole plan.
 */
public final class PlannedInterruptions {
    private final Map<String, Set<String>> peers = new HashMap<>();
    private final Map<String, Handover> leaders = new HashMap<>();

    /** The hosts on which the play may interrupt a member that the plan does not know. */
    private final Set<String> undecided = new HashSet<>();

    private final Map<String, Integer> lastStart;
    private final Set<String> first = new HashSet<>();
    private final Map<String, Set<String>> services = new HashMap<>();

    PlannedInterruptions(Play play, PlayPlan plan, List<PlayPlan> earlierPlays, Modules modules) {
        this.lastStart = plan.startsFirst();
        first.addAll(lastStart.keySet());
        first.addAll(plan.repairedFirst());

        for (GuardedCluster cluster :
                Stream.concat(plan.clusters().stream(), plan.ordered().stream()).toList()) {
            cluster.hosts()
                    .forEach(host ->
                            services.computeIfAbsent(host, _ -> new HashSet<>()).add(cluster.service()));
            cluster.hosts()
                    .forEach(host ->
                            peers.computeIfAbsent(host, _ -> new HashSet<>()).addAll(cluster.hosts()));
            cluster.leader()
                    .ifPresent(host -> leaders.merge(
                            host,
                            cluster.handover().orElse(Handover.TRANSFER),
                            BinaryOperator.maxBy(Comparator.naturalOrder())));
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
        undecided.addAll(startedEarlier(plan, earlierPlays));
    }

    /**
     * Returns the hosts on which the plan found no member, although their task interrupts one on other hosts, and where
     * an earlier play may start one. That member may be the leader by the time of this play.
     */
    private Set<String> startedEarlier(PlayPlan plan, List<PlayPlan> earlierPlays) {
        Set<String> hosts = new HashSet<>();
        for (TaskPlan task : plan.tasks()) {
            List<String> disrupted = task.hostPlans().stream()
                    .filter(hostPlan -> hostPlan.changingActs().anyMatch(Act::disrupts))
                    .map(TaskPlan.HostPlan::host)
                    .toList();
            if (disrupted.stream().anyMatch(services::containsKey)) {
                hosts.addAll(disrupted);
            }
        }
        hosts.removeIf(host -> services.containsKey(host)
                || earlierPlays.stream()
                        .flatMap(earlier -> earlier.tasks().stream())
                        .flatMap(task -> task.iterations(host).stream())
                        .noneMatch(outcome -> outcome.isUnpredictable()
                                || outcome.changingActs().stream().anyMatch(Act::startsService)));
        return hosts;
    }

    /** Whether the play may interrupt this service on the host. */
    public boolean mayInterrupt(String host, String service) {
        return undecided.contains(host) || services.getOrDefault(host, Set.of()).contains(service);
    }

    /** Returns the hosts that led a cluster when the plan was made, with their costliest handover. */
    public Map<String, Handover> leaders() {
        return leaders;
    }

    /** Whether the play interrupts this host and another that may be in the same cluster. */
    public boolean hasPeer(String host) {
        return (peers.containsKey(host) || undecided.contains(host))
                && Stream.concat(peers.getOrDefault(host, peers.keySet()).stream(), undecided.stream())
                        .anyMatch(other -> !other.equals(host));
    }

    /** Returns the hosts of {@link PlayPlan#startsFirst} and {@link PlayPlan#repairedFirst}. */
    public Set<String> first() {
        return first;
    }

    /**
     * Returns the index of the last task that starts a service on the host, or -1 if the host is not one of
     * {@link PlayPlan#startsFirst}.
     */
    public int lastStart(String host) {
        return lastStart.getOrDefault(host, -1);
    }
}
