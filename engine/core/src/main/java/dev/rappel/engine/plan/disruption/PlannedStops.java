package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tracks, across plays, the members that planned acts leave stopped and the units that they start.
 *
 * <p>A command, or a task that cannot be evaluated yet, may start a stopped member without declaring it. The member
 * is then assumed to be running, and the guard makes the final decision during the run. If another interruption is safe
 * only under that assumption, the plan warns. If a later task then starts the member explicitly, the assumption was
 * wrong, and that task is blocked.
 */
final class PlannedStops {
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

    private final Map<String, List<Stop>> stoppedByHost = new HashMap<>();
    private final Map<AffectedMember.ClusterKey, List<Stop>> stoppedByCluster = new HashMap<>();
    private final Map<Disruption.Target, Set<String>> startedOn = new HashMap<>();

    /** Whether no stop has been planned so far. */
    boolean isUnused() {
        return stoppedByHost.isEmpty();
    }

    void add(String host, AffectedMember member, List<Disruption.Target> targets) {
        Stop stop = new Stop(member, targets);
        stoppedByHost.computeIfAbsent(host, _ -> new ArrayList<>()).add(stop);
        stoppedByCluster
                .computeIfAbsent(member.cluster(), _ -> new ArrayList<>())
                .add(stop);
    }

    /** Returns the members of a cluster that no task can have started since their stop. */
    List<AffectedMember> certainlyDown(AffectedMember.ClusterKey cluster) {
        return stopsIn(cluster)
                .filter(stop -> !stop.assumedEnded)
                .map(stop -> stop.member)
                .toList();
    }

    /** Returns the stopped members of a cluster, including those that are assumed to be running again. */
    List<AffectedMember> possiblyDown(AffectedMember.ClusterKey cluster) {
        return stopsIn(cluster).map(stop -> stop.member).toList();
    }

    /** Returns the hosts on which each target has been started. */
    Map<Disruption.Target, Set<String>> starts() {
        return startedOn;
    }

    /** Assumes that an unpredictable task has started the stopped members of a host. */
    void assumeStarted(String host) {
        stopsOn(host).forEach(stop -> stop.assumedEnded = true);
    }

    /** Records the denial that an interruption would get if the members that are assumed to run are still down. */
    void denyIfStillDown(AffectedMember.ClusterKey cluster, GuardVerdict.Denied denied) {
        stopsIn(cluster)
                .filter(stop -> stop.assumedEnded && stop.denialIfDown.isEmpty())
                .forEach(stop -> stop.denialIfDown = Optional.of(denied));
    }

    /** Records an explicit start. Returns the denials that apply because it shows that a member was still down. */
    List<GuardVerdict.Denied> start(String host, Disruption.Target target) {
        List<GuardVerdict.Denied> denials = new ArrayList<>();
        for (Stop stop : stopsOn(host)) {
            if (stop.member.member().isStartedBy(target)) {
                stop.denialIfDown.ifPresent(denials::add);
                remove(host, stop);
            } else if (stop.targets.contains(target)) {
                // The member went down with this unit, but only some dependencies also propagate a start.
                stop.assumedEnded = true;
            }
        }
        startedOn.computeIfAbsent(target, _ -> new HashSet<>()).add(host);
        return denials;
    }

    /** Forgets the stops of the selected members of a host. */
    void forget(String host, Predicate<AffectedMember> selected) {
        stopsOn(host).stream().filter(stop -> selected.test(stop.member)).forEach(stop -> remove(host, stop));
    }

    private void remove(String host, Stop stop) {
        stoppedByHost.getOrDefault(host, new ArrayList<>()).remove(stop);
        stoppedByCluster.getOrDefault(stop.member.cluster(), new ArrayList<>()).remove(stop);
    }

    private Stream<Stop> stopsIn(AffectedMember.ClusterKey cluster) {
        return stoppedByCluster.getOrDefault(cluster, List.of()).stream();
    }

    private List<Stop> stopsOn(String host) {
        return List.copyOf(stoppedByHost.getOrDefault(host, List.of()));
    }
}
