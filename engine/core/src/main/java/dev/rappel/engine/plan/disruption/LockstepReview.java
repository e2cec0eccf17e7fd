package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reviews what a play takes down on several hosts at once if it runs as written. Where no guard knows the service, that
 * happens, and {@link UnguardedInterruptions} notes it. Where one does, it does not happen, and {@link RolledOutageCheck}
 * decides whether the play still makes sense. {@link HandoverPlanner} finds the leaders that must leave the lockstep.
 */
public final class LockstepReview implements PlayReview {
    private final CallResolver calls;
    private final Parallel parallel;

    /** The Ansible steps of earlier plays since the last start or interruption on each host. */
    private final Map<String, List<PlannedStep>> pending = new HashMap<>();

    /** The steps of earlier plays on each host, since a play last interrupted a {@link RewritingMember} there. */
    private final Map<String, List<PlannedStep>> unloaded = new HashMap<>();

    public LockstepReview(CallResolver calls, Parallel parallel) {
        this.calls = calls;
        this.parallel = parallel;
    }

    /** Returns the plan of the current play with its notices and blocks, and begins the next play. */
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) throws Failure, InterruptedException {
        List<PlannedStep> steps = planned.steps().stream()
                .filter(step -> step.onPath()
                        && step.mayChangeHost(calls)
                        && (!step.acts().isEmpty() || plan.outcomeAt(step.place()) instanceof PlannedOutcome.Later))
                .toList();
        if (plan.allowsOutage()) {
            pending.clear();
            unloaded.clear();
            return plan;
        }
        Map<String, List<PlannedStep>> byTarget = byTarget(steps);
        Map<String, List<PlannedStep>> byHost = steps.stream().collect(Collectors.groupingBy(PlannedStep::host));
        DowntimeFinder downtimes = new DowntimeFinder(plan, calls, planned.finder(), planned.access());
        UnguardedInterruptions unguarded = new UnguardedInterruptions(calls);
        RolledOutageCheck rolled = new RolledOutageCheck(
                calls,
                planned.finder(),
                planned.access(),
                host -> byTarget.getOrDefault(host, List.of()),
                host -> pending.getOrDefault(host, List.of()));

        for (List<String> batch : batches(plan, planned.finder().play().strategy(), planned.partitions())) {
            Map<String, List<PlannedStep>> own = byTarget(batch.stream()
                    .flatMap(host -> byHost.getOrDefault(host, List.of()).stream())
                    .sorted(Comparator.comparingInt(PlannedStep::number))
                    .toList());
            if (own.size() > 1) {
                List<Downtime> found = parallel.map(List.copyOf(own.values()), downtimes::find).stream()
                        .flatMap(List::stream)
                        .toList();
                unguarded.add(found);
                rolled.add(found);
            }
        }

        steps.forEach(this::carryOver);
        List<HandoverPlanner.Result> handovers = parallel.map(
                List.copyOf(byTarget.values()),
                new HandoverPlanner(calls, planned.finder(), downtimes, planned.access())::plan);
        List<RewritingMember> members =
                handovers.stream().flatMap(host -> host.members().stream()).toList();
        Notices earlierEdits = members.stream()
                .filter(RewritingMember::leads)
                .map(leader -> HandoverPlanner.earlierEdits(leader, unloaded.getOrDefault(leader.host(), List.of())))
                .reduce(Notices.NONE, Notices::and);
        steps.forEach(step ->
                unloaded.computeIfAbsent(step.on(), _ -> new ArrayList<>()).add(step));
        members.forEach(member -> unloaded.remove(member.host()));
        Map<Place, PlannedOutcome> blocks = new HashMap<>();
        handovers.forEach(host -> blocks.putAll(host.blocks()));
        blocks.putAll(rolled.blocks());
        return plan.withOutcomes(blocks)
                .withRewritingMembers(members)
                .withAdded(earlierEdits)
                .withAdded(rolled.notices())
                .withAdded(new GuardVariableReview(downtimes, parallel).notices(byTarget))
                .withAdded(unguarded.note());
    }

    private void carryOver(PlannedStep step) {
        if (step.controlsService()) {
            pending.remove(step.on());
        } else if (step.isAnsible() && !step.acts().isEmpty()) {
            pending.computeIfAbsent(step.on(), _ -> new ArrayList<>()).add(step);
        }
    }

    private static Map<String, List<PlannedStep>> byTarget(List<PlannedStep> steps) {
        return steps.stream().collect(Collectors.groupingBy(PlannedStep::on, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<List<String>> batches(PlayPlan plan, Strategy strategy, HostPartitions partitions) {
        return partitions.names().stream()
                .map(name -> Set.copyOf(partitions.hosts(name)))
                .flatMap(hosts -> strategy
                        .batches(plan.hosts().stream().filter(hosts::contains).toList())
                        .stream())
                .toList();
    }
}
