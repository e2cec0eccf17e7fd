package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.observe.ReservationOutlook;
import dev.rappel.engine.plan.order.HostOrder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates the planned disruptions against the service guards, in execution order, and blocks those that a cluster
 * could not survive. Members left stopped are tracked across plays.
 *
 * <p>A command, or a task that cannot be evaluated yet, may start a stopped member without declaring it. The member
 * is then assumed to be running, and the guard makes the final decision during the run. If another interruption is safe
 * only under that assumption, the plan warns. If a later task then starts the member explicitly, the assumption was
 * wrong, and that task is blocked.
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

    /** A member that a planned act leaves stopped. */
    private static final class Stop {
        private final AffectedMember member;
        private final List<Disruption.Target> targets;

        /** Whether a later task may have started the member without declaring it. */
        private boolean assumedEnded;

        /** The denial that another interruption would get if that assumption is wrong. */
        private Optional<GuardVerdict.Denied> denialIfDown = Optional.empty();

        Stop(AffectedMember member, List<Disruption.Target> targets) {
            this.member = member;
            this.targets = targets;
        }
    }

    /** The result of the guard checks for one act. */
    private record Finding(
            Act act, List<AffectedMember> members, List<AffectedMember> leaders, Optional<Failure> failure) {}

    private final CallResolver resolver;
    private final Parallel parallel;
    private final ReservationOutlook reservations;
    private final Map<String, List<Stop>> stoppedByHost = new HashMap<>();
    private final Map<AffectedMember.ClusterKey, List<Stop>> stoppedByCluster = new HashMap<>();
    private final Map<Disruption.Target, Set<String>> startedOn = new HashMap<>();

    /** The services whose members each step that has been examined interrupts. */
    private final Map<Place, List<String>> services = new ConcurrentHashMap<>();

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
    public PlayPlan guard(
            PlayPlan plan,
            MemberFinder finder,
            HostPartitions partitions,
            List<PlannedStep> steps,
            Access access,
            Order order)
            throws Failure, InterruptedException {
        if (steps.stream().noneMatch(step -> step.controlsService() || (plan.rolls() && mayInterrupt(plan, step)))
                && stoppedByHost.isEmpty()
                && plan.repairedFirst().isEmpty()) {
            return plan;
        }
        return new PlaySimulation(plan, finder, partitions, steps, access).run(order);
    }

    /** Returns the services whose guards have found a member among what a step's acts interrupt. */
    List<String> servicesInterruptedBy(Place step) {
        return services.getOrDefault(step, List.of());
    }

    private boolean mayInterrupt(PlayPlan plan, PlannedStep step) {
        return plan.outcomeAt(step.place()) instanceof PlannedOutcome.Later
                && resolver.module(step.task()).mayDisrupt(step.task().argumentSources());
    }

    private List<Stop> stopsOn(String host) {
        return List.copyOf(stoppedByHost.getOrDefault(host, List.of()));
    }

    private void forgetStops(String host, Predicate<Stop> ended) {
        for (Stop stop : stopsOn(host)) {
            if (ended.test(stop)) {
                stoppedByHost.getOrDefault(host, new ArrayList<>()).remove(stop);
                stoppedByCluster
                        .getOrDefault(stop.member.cluster(), new ArrayList<>())
                        .remove(stop);
            }
        }
    }

    private final class PlaySimulation {
        private final PlayPlan plan;
        private final MemberFinder finder;
        private final Play play;
        private final HostPartitions partitions;
        private final Map<String, List<PlannedStep>> steps;
        private final Map<String, List<PlannedStep>> calls;

        /** The hosts that a task which is known later, or which runs only after a failure, may interrupt. */
        private final Set<String> interruptedLater;

        private final Access access;
        private final Map<Place, List<Finding>> findings = new ConcurrentHashMap<>();

        /** Maps each host to the index of its first task that interrupts a cluster member. */
        private final Map<String, Integer> firstInterruption = new ConcurrentHashMap<>();

        private final Map<String, Handover> handovers = new ConcurrentHashMap<>();
        private final Map<AffectedMember.ClusterKey, Set<String>> memberHosts = new ConcurrentHashMap<>();

        /** The leaders' hosts that wait for the rest of their batch before their first change. */
        private final Set<String> heldBack = ConcurrentHashMap.newKeySet();

        private final Map<Place, PlannedOutcome> blocked = new HashMap<>();

        /** The run waits for a member that a killed run was restarting, and rolls its host back if it stays down. */
        private final List<Interruption.Member> restarting;

        private final SequencedMap<AffectedMember.ClusterKey, ClusterSummary> clusters = new LinkedHashMap<>();

        PlaySimulation(
                PlayPlan plan, MemberFinder finder, HostPartitions partitions, List<PlannedStep> steps, Access access) {
            this.plan = plan;
            this.finder = finder;
            this.restarting = resolver.restartingMembers(plan.number());
            this.play = finder.play();
            this.partitions = partitions;
            this.steps = steps.stream().filter(PlannedStep::onPath).collect(Collectors.groupingBy(PlannedStep::host));
            this.calls = steps.stream()
                    .filter(PlannedStep::controlsService)
                    .collect(Collectors.groupingBy(PlannedStep::host));
            this.interruptedLater = steps.stream()
                    .filter(step -> mayInterrupt(plan, step))
                    .map(PlannedStep::host)
                    .collect(Collectors.toSet());
            this.access = access;
        }

        PlayPlan run(Order order) throws Failure, InterruptedException {
            var _ = parallel.map(List.copyOf(calls.keySet()), this::findMembers);
            List<String> undecided = plan.hosts().stream()
                    .filter(host ->
                            plan.rolls() && !play.strategy().keepsOrder() && !firstInterruption.containsKey(host))
                    .filter(interruptedLater::contains)
                    .toList();
            var _ = parallel.each(
                    undecided.size() + firstInterruption.size() > 1 ? undecided : List.of(), this::findLeaders);
            Set<String> first = new HashSet<>(plan.repairedFirst());
            boolean hasRoles = !firstInterruption.isEmpty() || !handovers.isEmpty() || !first.isEmpty();
            if (!firstInterruption.isEmpty() || !first.isEmpty()) {
                calls.keySet().stream().filter(this::startsFirst).forEach(first::add);
            }
            List<String> hosts = new ArrayList<>();
            for (String name : partitions.names()) {
                List<String> members = plan.hosts().stream()
                        .filter(Set.copyOf(partitions.hosts(name))::contains)
                        .toList();
                HostOrder rules = HostOrder.of(play.strategy(), members, resolver.pinnedBatches(plan.number()))
                        .with(first, handovers);
                List<String> partition =
                        hasRoles && plan.rolls() && !play.strategy().keepsOrder()
                                ? rules.sort(order.sort(members))
                                : members;
                hosts.addAll(partition);
                Comparator<String> inBatch = Comparator.<String, Boolean>comparing(heldBack::contains)
                        .thenComparing(host -> !runsAhead(host))
                        .thenComparingInt(host -> firstInterruption.getOrDefault(host, -1))
                        .thenComparing(HostOrder.byRole(first, rules.leaders()));
                for (List<String> batch : rules.batches(partition)) {
                    for (String host : batch.stream().sorted(inBatch).toList()) {
                        simulate(host, play.strategy().isSerial(partition.size()));
                    }
                }
            }
            return new PlayPlan(
                    plan.number(),
                    plan.title(),
                    plan.policy(),
                    plan.rolls(),
                    plan.rolls() ? hosts : plan.hosts(),
                    plan.withOutcomes(blocked).tasks(),
                    plan.allowsOutage(),
                    clusters.entrySet().stream()
                            .map(entry -> entry.getValue().toPlan(entry.getKey()))
                            .toList(),
                    plan.turns(),
                    plan.rewritingMembers(),
                    plan.warnings(),
                    plan.needed());
        }

        /** Whether the host starts a service without interrupting a member, and therefore goes first. */
        private boolean startsFirst(String host) {
            return !firstInterruption.containsKey(host)
                    && calls.getOrDefault(host, List.of()).stream()
                            .flatMap(call -> call.acts().stream())
                            .anyMatch(Act::startsService);
        }

        /** Whether a kill has cut off the start of a stopped member, which its host now repeats as a restart. */
        private boolean runsAhead(String host) {
            return restarting.stream().anyMatch(member -> member.host().equals(host))
                    && calls.getOrDefault(host, List.of()).stream()
                            .filter(call -> call.number() == firstInterruption.getOrDefault(host, -1))
                            .flatMap(call -> call.call().orElseThrow().history().attempts().stream())
                            .anyMatch(attempt -> !attempt.leavesMemberDown());
        }

        /** The run puts a leader last also if only a task that is known later may interrupt it. */
        private boolean findLeaders(String name) throws InterruptedException {
            RunAs user =
                    resolver.elevatedPrivileges(play, play.names().host(name).orElseThrow());
            try {
                HostAccess host = access.to(name, user);
                for (AffectedMember member : finder.allOn(host, user, _ -> true)) {
                    if (member.member().isLeader(host)) {
                        handovers.merge(
                                name, member.member().handover(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                    }
                }
            } catch (Failure unknown) {
                // The order is only a preference.
            }
            return true;
        }

        private boolean findMembers(String host) throws Failure, InterruptedException {
            for (PlannedStep call : calls.getOrDefault(host, List.of())) {
                List<Finding> found = new ArrayList<>();
                for (Act act : call.acts()) {
                    Finding finding = find(call, act);
                    found.add(finding);
                    for (AffectedMember member : finding.members()) {
                        firstInterruption.putIfAbsent(host, call.number());
                        memberHosts
                                .computeIfAbsent(member.cluster(), _ -> ConcurrentHashMap.newKeySet())
                                .add(member.host());
                    }
                    for (AffectedMember leader : finding.leaders()) {
                        if (leader.member().handoverRewritesConfig()) {
                            heldBack.add(host);
                        }
                        handovers.merge(
                                host, leader.member().handover(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                    }
                }
                findings.put(call.place(), found);
                services.put(
                        call.place(),
                        found.stream()
                                .flatMap(finding -> finding.members().stream())
                                .map(AffectedMember::service)
                                .distinct()
                                .toList());
            }
            return true;
        }

        private Finding find(PlannedStep call, Act act) throws Failure, InterruptedException {
            try {
                CallResolution.Ready<?, ?> ready = call.call().orElseThrow();
                HostAccess host = access.to(ready.on(), ready.privileges());
                List<AffectedMember> members = finder.affectedBy(act, host, call.task(), ready);
                MemberFinder.requireAttached(act, members);
                List<AffectedMember> leading = new ArrayList<>();
                for (AffectedMember member : members) {
                    if (member.member().isLeader(host)) {
                        leading.add(member);
                    }
                }
                return new Finding(act, members, leading, Optional.empty());
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                return new Finding(act, List.of(), List.of(), Optional.of(failure));
            }
        }

        private void simulate(String host, boolean serial) throws Failure, InterruptedException {
            for (PlannedStep step : steps.getOrDefault(host, List.of())) {
                PlannedOutcome outcome = plan.outcomeAt(step.place());
                if (step.controlsService()) {
                    for (Finding finding : findings.getOrDefault(step.place(), List.of())) {
                        simulate(step, finding, serial);
                    }
                } else if (mayInterrupt(plan, step)) {
                    forgetStops(host, _ -> true);
                } else if (outcome.isUnpredictable()) {
                    stopsOn(host).forEach(stop -> stop.assumedEnded = true);
                }
            }
        }

        private void simulate(PlannedStep call, Finding finding, boolean serial) throws Failure, InterruptedException {
            String on = call.on();
            finding.failure().ifPresent(failure -> block(call, failure.getMessage(), failure.help()));
            finding.act().effects(ServiceStart.class).forEach(start -> simulateStart(call, start.target()));
            if (finding.members().isEmpty() && plan.repairedFirst().contains(on)) {
                // A command that would restart the member may start it while it is down. The run's guard decides.
                MemberFinder.guardedDisruptions(finding.act()).stream()
                        .filter(disruption -> disruption.extent() != Disruption.Extent.LASTING)
                        .forEach(disruption -> simulateStart(call, disruption.target()));
            }
            forgetStops(on, stop -> finding.members().stream().anyMatch(stop.member::isSameMember));
            for (AffectedMember member : finding.members()) {
                ClusterSummary summary = clusters.computeIfAbsent(member.cluster(), _ -> new ClusterSummary());
                HostAccess host = access.to(on, member.privileges());
                if (summary.hosts.isEmpty()) {
                    List<String> known = List.copyOf(memberHosts.getOrDefault(member.cluster(), Set.of()));
                    reservations.warning(finder, member, host, known).ifPresent(summary.warnings::add);
                }
                summary.hosts.add(on);
                if (finding.leaders().contains(member)) {
                    summary.leader = Optional.of(on);
                }
                List<Stop> stops = stoppedByCluster.getOrDefault(member.cluster(), List.of());
                List<Stop> certain =
                        stops.stream().filter(stop -> !stop.assumedEnded).toList();
                GuardVerdict verdict =
                        member.member().canSpare(host, situation(member, finding.members(), certain, serial));
                switch (certain.isEmpty() ? reservations.review(finder, verdict, member, host) : verdict) {
                    case GuardVerdict.Allowed allowed -> summary.warnings.addAll(allowed.warnings());
                    case GuardVerdict.Denied denied
                    when denied.remedy().isEmpty() -> block(call, denied.why(), denied.help());
                    case GuardVerdict.Denied _ -> summary.handsOver(member, call.number(), serial);
                }
                if (certain.size() < stops.size()
                        && !blocked.containsKey(call.place())
                        && member.member().canSpare(host, situation(member, finding.members(), stops, serial))
                                instanceof GuardVerdict.Denied denied
                        && denied.remedy().isEmpty()) {
                    summary.warnings.add(
                            "the plan assumes that a task after the stop starts each member again; if none does, the"
                                    + " run fails before the quorum is lost");
                    stops.stream()
                            .filter(stop -> stop.assumedEnded && stop.denialIfDown.isEmpty())
                            .forEach(stop -> stop.denialIfDown = Optional.of(denied));
                }
            }
            boolean lasting = MemberFinder.guardedDisruptions(finding.act()).stream()
                    .anyMatch(disruption -> disruption.extent() == Disruption.Extent.LASTING);
            if (lasting && !blocked.containsKey(call.place())) {
                for (AffectedMember member : finding.members()) {
                    Stop stop = new Stop(member, MemberFinder.guardedTargets(finding.act()));
                    stoppedByHost.computeIfAbsent(on, _ -> new ArrayList<>()).add(stop);
                    stoppedByCluster
                            .computeIfAbsent(member.cluster(), _ -> new ArrayList<>())
                            .add(stop);
                }
            }
        }

        private void simulateStart(PlannedStep call, Disruption.Target target) {
            String on = call.on();
            for (Stop stop : stopsOn(on)) {
                if (stop.member.member().isStartedBy(target)) {
                    stop.denialIfDown.ifPresent(denied -> block(
                            call,
                            "the member remains stopped until this task, and in the meantime " + denied.why(),
                            "move this task to the play that stops the member; to accept an outage, set"
                                    + " `allow_outage: true` on that play"));
                    forgetStops(on, stop::equals);
                } else if (stop.targets.contains(target)) {
                    // The member went down with this unit, but only some dependencies also propagate a start.
                    stop.assumedEnded = true;
                }
            }
            startedOn.computeIfAbsent(target, _ -> new HashSet<>()).add(on);
        }

        private ServiceMember.Situation situation(
                AffectedMember member, List<AffectedMember> together, List<Stop> stops, boolean serial) {
            Map<Disruption.Target, Set<String>> starts = new HashMap<>();
            startedOn.forEach((target, hosts) -> hosts.stream()
                    // A member that runs now and is started after a planned stop adds no vote.
                    .filter(host -> !firstInterruption.containsKey(host))
                    .forEach(host ->
                            starts.computeIfAbsent(target, _ -> new HashSet<>()).add(host)));
            restarting.stream()
                    .filter(other -> !other.host().equals(member.host()))
                    .forEach(other -> starts.computeIfAbsent(new Disruption.Unit(other.unit()), _ -> new HashSet<>())
                            .add(other.host()));
            List<Disruption.Target> started = new ArrayList<>();
            starts.forEach((target, hosts) -> {
                if (member.member().isStartedBy(target)) {
                    hosts.forEach(_ -> started.add(target));
                }
            });
            return new ServiceMember.Situation(
                    ServiceMember.Purpose.PLAN,
                    serial,
                    Stream.concat(
                                    stops.stream().map(stop -> stop.member.member()),
                                    member.peersAmong(together).stream())
                            .toList(),
                    started);
        }

        private void block(PlannedStep call, String why, String help) {
            blocked.putIfAbsent(
                    call.place(),
                    new PlannedOutcome.Blocked(call.call().orElseThrow().title(), why, help));
        }
    }

    private static final class ClusterSummary {
        private final SequencedSet<String> hosts = new LinkedHashSet<>();
        private final SequencedSet<String> warnings = new LinkedHashSet<>();
        private Optional<String> leader = Optional.empty();

        private Optional<Handover> handover = Optional.empty();
        private final Set<Integer> handoverTasks = new HashSet<>();

        /** Records that the leader passes on its role before a task. */
        void handsOver(AffectedMember member, int task, boolean serial) {
            handover = Optional.of(member.member().handover());
            handoverTasks.add(task);
            if (!serial
                    && !member.member().handoverRewritesConfig()
                    && handoverTasks.size() > 1
                    && handover.get() == Handover.SWITCHOVER) {
                warnings.add("each task that interrupts " + member.service()
                        + " may cause its own switchover; with `serial: 1` on the play there is only one");
            }
        }

        GuardedCluster toPlan(AffectedMember.ClusterKey key) {
            return new GuardedCluster(
                    key.service(), key.id(), List.copyOf(hosts), leader, handover, List.copyOf(warnings));
        }
    }
}
