package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Simulates the planned disruptions against the service guards, in execution order, and blocks those that a cluster
 * could not survive.
 *
 * <p>For each play, it collects the {@link MemberFindings}, orders the hosts as the run will, and passes their steps to a
 * {@link GuardSimulation}. The {@link PlannedStops} carry over from one play to the next.
 */
public final class DisruptionPlanner {

    /** Opens read-only access to a host for planning. */
    @FunctionalInterface
    public interface Access {
        HostAccess to(String host, RunAs privileges) throws Failure, InterruptedException;
    }

    /** Sorts a partition's hosts by the play's strategy. */
    @FunctionalInterface
    public interface Order {
        StrategyHostSorter.Decided sort(List<String> hosts);
    }

    public record Guarded(PlayPlan plan, InterruptedMembers interrupted) {}

    private final CallResolver resolver;
    private final Parallel parallel;
    private final ReservationOutlook reservations;
    private final PlannedStops stops = new PlannedStops();

    public DisruptionPlanner(CallResolver resolver, Parallel parallel, ReservationOutlook reservations) {
        this.resolver = resolver;
        this.parallel = parallel;
        this.reservations = reservations;
    }

    /**
     * Returns the plan updated with the guards' results. Unsafe tasks are blocked, the affected clusters are listed,
     * and leaders are ordered last.
     *
     * @param steps those of the play, in the order of its tasks
     */
    public Guarded guard(
            PlayPlan plan,
            MemberFinder finder,
            HostPartitions partitions,
            List<PlannedStep> steps,
            Access access,
            Order order)
            throws Failure, InterruptedException {
        if (!plan.rolls()
                && steps.stream().noneMatch(PlannedStep::controlsService)
                && stops.isUnused()
                && plan.repairedFirst().isEmpty()) {
            return new Guarded(plan, InterruptedMembers.NONE);
        }
        MemberFindings findings = findMembers(plan, finder, steps, access);
        InterruptedMembers interrupted = new InterruptedMembers(findings.members());
        boolean interrupts = steps.stream()
                .anyMatch(step -> step.acts().stream().anyMatch(Act::disrupts) || mayInterrupt(plan, step));
        ChangedMembers changed = ChangedMembers.find(plan, finder.play(), interrupts, findings, parallel);
        changed.ordered()
                .forEach(cluster -> cluster.leader()
                        .ifPresent(host ->
                                findings.addLeader(host, cluster.handover().orElseThrow())));
        List<Interruption.Member> restarting = resolver.restartingMembers(plan.number());
        GuardSimulation simulation = new GuardSimulation(
                finder, access, reservations, findings, stops, Set.copyOf(plan.repairedFirst()), restarting);
        Map<String, List<PlannedStep>> stepsByHost =
                steps.stream().filter(PlannedStep::onPath).collect(Collectors.groupingBy(PlannedStep::host));
        Play play = finder.play();
        Set<String> first = new HashSet<>(plan.repairedFirst());
        boolean interruptsOrRepairs = !findings.interruptingHosts().isEmpty() || !first.isEmpty();
        boolean hasRoles = interruptsOrRepairs || !findings.handovers().isEmpty();
        if (interruptsOrRepairs) {
            findings.hosts().stream().filter(findings::startsFirst).forEach(first::add);
        }
        List<String> hosts = new ArrayList<>();
        for (String name : partitions.names()) {
            List<String> members = plan.hosts().stream()
                    .filter(Set.copyOf(partitions.hosts(name))::contains)
                    .toList();
            HostOrder rules = HostOrder.of(play.strategy(), members, resolver.pinnedBatches(plan.number()))
                    .with(first, findings.handovers());
            List<String> partition =
                    hasRoles && plan.rolls() && !play.strategy().keepsOrder()
                            ? rules.sort(order.sort(members))
                            : members;
            hosts.addAll(partition);
            Comparator<String> inBatch = Comparator.<String, Boolean>comparing(findings::isHeldBack)
                    .thenComparing(host -> !findings.runsAhead(host, restarting))
                    .thenComparingInt(findings::firstInterruption)
                    .thenComparing(HostOrder.byRole(first, rules.leaders()));
            for (List<String> batch : rules.batches(partition)) {
                for (String host : batch.stream().sorted(inBatch).toList()) {
                    simulate(
                            plan,
                            stepsByHost.getOrDefault(host, List.of()),
                            simulation,
                            play.strategy().isSerial(partition.size()));
                }
            }
        }
        PlayPlan guarded = new PlayPlan(
                plan.number(),
                plan.title(),
                changed.addTo(plan.policy()),
                plan.rolls(),
                plan.rolls() ? hosts : plan.hosts(),
                plan.withOutcomes(simulation.blocked()).tasks(),
                plan.allowsOutage(),
                simulation.clusters(),
                plan.turns(),
                plan.rewritingMembers(),
                plan.notices().and(simulation.hazards()),
                plan.needed(),
                changed.ordered());
        return new Guarded(guarded, interrupted);
    }

    private MemberFindings findMembers(PlayPlan plan, MemberFinder finder, List<PlannedStep> steps, Access access)
            throws Failure, InterruptedException {
        MemberFindings findings = new MemberFindings(resolver, finder, access, steps);
        var _ = parallel.map(findings.hosts(), findings::findMembers);

        Set<String> interrupting = findings.interruptingHosts();
        // The hosts that a task which is known later, or which runs only after a failure, may interrupt.
        Set<String> interruptedLater = steps.stream()
                .filter(step -> mayInterrupt(plan, step))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        List<String> undecided = plan.hosts().stream()
                .filter(host -> plan.rolls() && !finder.play().strategy().keepsOrder() && !interrupting.contains(host))
                .filter(interruptedLater::contains)
                .toList();
        var _ = parallel.each(
                undecided.size() + interrupting.size() > 1 ? undecided : List.of(), findings::findLeaders);
        return findings;
    }

    /** @param steps those of one host */
    private void simulate(PlayPlan plan, List<PlannedStep> steps, GuardSimulation simulation, boolean serial)
            throws Failure, InterruptedException {
        for (PlannedStep step : steps) {
            if (step.controlsService()) {
                simulation.simulate(step, serial);
            } else if (mayInterrupt(plan, step)) {
                stops.forget(step.host(), _ -> true);
            } else if (plan.outcomeAt(step.place()).isUnpredictable()) {
                stops.assumeStarted(step.host());
            }
        }
    }

    private boolean mayInterrupt(PlayPlan plan, PlannedStep step) {
        return plan.outcomeAt(step.place()) instanceof PlannedOutcome.Later
                && resolver.module(step.task()).mayDisrupt(step.task().argumentSources());
    }
}
