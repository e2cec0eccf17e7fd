package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.order.Leaders;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.access.TaskHostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.text.Failure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/** The service guards of one partition of a play during a run. */
public record PlayGuards(
        RunLog log,
        RunControl control,
        TaskInputs inputs,
        RunHosts runHosts,
        DisruptionMutex mutex,
        Play play,
        PlayPlan plan,
        PlannedInterruptions planned,
        HostPartitions partitions,
        boolean serial) {
    /** The maximum number of reconnects while waiting for a member. */
    private static final int MAX_RECONNECTS = 3;

    public MemberFinder finder() {
        return new MemberFinder(inputs.calls(), play, inputs.values());
    }

    public TaskHostAccess host(Place place, String host, RunAs privileges) throws Failure, InterruptedException {
        return runHosts.open(partitions, place, host, privileges);
    }

    public void markLost(Place place, String host, Failure loss) {
        runHosts.markLost(place, host, loss);
    }

    /** Returns the task location to use for events that do not belong to a task. */
    public Place placeOf(String host) {
        return new Place(plan.number(), 0, 0, host, "service guard");
    }

    /** Queries which of the hosts lead a cluster now. A host whose role is unknown counts as a follower. */
    public Leaders leaders(List<String> hosts, Parallel.SteadyWork<String, List<AffectedMember>> membersOn)
            throws InterruptedException {
        Map<String, Handover> handovers = new ConcurrentHashMap<>();
        var _ = control.parallel().each(hosts, host -> {
            for (AffectedMember member : membersOn.of(host)) {
                if (leads(member)) {
                    handovers.merge(host, member.member().handover(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                }
            }
            return host;
        });
        return new Leaders(handovers);
    }

    public boolean leads(AffectedMember member) throws InterruptedException {
        try {
            return control.stop()
                    .interruptibly(() ->
                            member.member().isLeader(host(placeOf(member.host()), member.host(), member.privileges())));
        } catch (Failure unreachable) {
            return false; // The host's next task reports it.
        }
    }

    /** Finds a planned member; empty if it is down. */
    public Optional<AffectedMember> find(Place place, RewritingMember planned) throws Failure, InterruptedException {
        return findRewriting(
                        place,
                        planned.host(),
                        planned.member().unit(),
                        planned.tasks().getFirst())
                .stream()
                .filter(member -> member.identity().isSame(planned.member()))
                .findFirst();
    }

    /** Finds the members in a unit whose handover rewrites their configuration, with the user and variables of a task. */
    List<AffectedMember> findRewriting(Place place, String host, String unit, int number)
            throws Failure, InterruptedException {
        Task task = play.tasks().get(number);
        RunAs privileges = inputs.calls().privileges(task, inputs.host(host));
        return control
                .stop()
                .interruptibly(() -> finder().affectedBy(
                                restartOf(unit), host(place, host, privileges), privileges, finder().settings(task)))
                .stream()
                .filter(member -> member.member().handoverRewritesConfig())
                .toList();
    }

    /** Stands for an interruption by a task that has not been reached. */
    static Act restartOf(String unit) {
        return Act.quiet(Act.Kind.INTERRUPT, unit, "handover before the first change")
                .withAddedEffects(List.of(new Disruption(new Disruption.Unit(unit), Disruption.Extent.TEMPORARY)));
    }

    /**
     * Queries the cluster to check whether it can tolerate losing the member.
     *
     * @param together all members that the act takes down
     */
    public GuardVerdict canSpare(
            Place place, AffectedMember member, List<AffectedMember> together, ServiceMember.Purpose purpose)
            throws Failure, InterruptedException {
        return member.member()
                .canSpare(
                        host(place, member.host(), member.privileges()),
                        new ServiceMember.Situation(purpose, serial, member.peersAmong(together), List.of()));
    }

    /** Waits for a member to recover, reconnecting if its host reboots. Returns false if the member is stopped. */
    public boolean awaitBack(Place place, AffectedMember member) throws Failure, InterruptedException {
        for (int reconnects = 0; ; reconnects++) {
            TaskHostAccess host = host(place, member.host(), member.privileges());
            try {
                return member.member().awaitBack(host);
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.UNREACHABLE || reconnects == MAX_RECONNECTS) {
                    throw failure;
                }
                markLost(place, member.host(), failure);
            }
        }
    }

    /**
     * Locks the members' clusters against other partitions and concurrent rollbacks.
     *
     * @param locks receives each lock as soon as it is held
     */
    public void lockClusters(Place place, List<AffectedMember> members, List<DisruptionMutex.Held> locks)
            throws InterruptedException {
        SortedMap<String, String> hostByCluster = new TreeMap<>(); // Lock in sorted order to avoid deadlocks.
        members.forEach(member -> hostByCluster.put(member.lockName(), member.host()));
        for (Map.Entry<String, String> cluster : hostByCluster.entrySet()) {
            locks.add(mutex.acquire(cluster.getKey(), cluster.getValue(), text -> log.progress(place, text)));
        }
    }
}
