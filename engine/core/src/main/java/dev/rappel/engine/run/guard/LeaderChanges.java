package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tracks the handovers and failovers of clusters that rewrite their configuration when their leader changes. */
final class LeaderChanges {
    /**
     * A handover that the run has attempted.
     *
     * @param lastChange the ID of the latest change before it
     */
    private record Attempted(Interruption.Member leader, Place place, long lastChange) {}

    private final RunLog log;
    private final RunPlaybook playbook;
    private final Guards guards;

    /**
     * The handovers of this process. A resumed run does without the earlier ones: it observes edited files again, and
     * the journal has the commands that were waiting for a restart. It cannot tell whether an earlier handover has
     * followed any other command.
     */
    private final List<Attempted> handovers = new CopyOnWriteArrayList<>();

    /** Who led each cluster after this run's latest handover, if that is known. */
    private final Map<AffectedMember.ClusterKey, AffectedMember> successors = new ConcurrentHashMap<>();

    LeaderChanges(RunLog log, RunPlaybook playbook, Guards guards) {
        this.log = log;
        this.playbook = playbook;
        this.guards = guards;
    }

    void beforeHandover(Place place, AffectedMember leader) {
        long lastChange = log.ledger().all().stream().mapToLong(Entry::id).max().orElse(-1);
        handovers.add(new Attempted(leader.identity(), place, lastChange));
        successors.values().removeIf(leader::mayShareClusterWith);
    }

    /** Called after an early handover, so that a later change of leader can be noticed. */
    void afterHandover(Place place, AffectedMember former) throws Failure, InterruptedException {
        for (RewritingMember peer : playbook.plan(place.play()).rewritingPeers(former.identity())) {
            Optional<AffectedMember> member = guards.find(place, peer);
            if (member.isPresent() && guards.leads(place.play(), member.get())) {
                successors.put(member.get().cluster(), member.get());
                return;
            }
        }
    }

    boolean hasHandedOver(AffectedMember leader) {
        return handovers.stream().anyMatch(attempt -> attempt.leader().isSame(leader.identity()));
    }

    boolean hasHandedOverSince(Entry change, AffectedMember member) {
        return handovers.stream()
                .anyMatch(attempt ->
                        attempt.lastChange() >= change.id() && attempt.leader().mayShareClusterWith(member.identity()));
    }

    /** Whether the member that should lead, by the plan or after this run's handover, does not. */
    boolean hasFailedOver(int play, AffectedMember member) throws Failure, InterruptedException {
        if (handovers.stream().anyMatch(attempt -> attempt.leader().mayShareClusterWith(member.identity()))) {
            Optional<AffectedMember> successor = Optional.ofNullable(successors.get(member.cluster()));
            return successor.isPresent() && !guards.leads(play, successor.get());
        }
        for (RewritingMember peer : playbook.plan(play).rewritingPeers(member.identity())) {
            if (peer.leads()) {
                Optional<AffectedMember> leader = guards.find(Guards.placeOf(play, peer.host()), peer);
                return leader.isEmpty() || !guards.leads(play, leader.get());
            }
        }
        return hasCommandStoppedLeader(play, member);
    }

    /** A play that declares no interruption knows its leader only from the turns of its commands. */
    private boolean hasCommandStoppedLeader(int play, AffectedMember member) {
        return playbook.plan(play).turns().stream()
                .flatMap(cluster -> cluster.leader().stream())
                .flatMap(leader -> log.changesOn(leader).stream())
                .anyMatch(change -> change.place().play() == play && stopsMemberByCommand(change, member));
    }

    /** Returns the ID of the last command that has left a member of this cluster down, or -1. */
    long lastStopByCommand(AffectedMember member) {
        return log.ledger().all().stream()
                .filter(change -> stopsMemberByCommand(change, member))
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
    }

    private static boolean stopsMemberByCommand(Entry change, AffectedMember peer) {
        return change.interruptions().stream()
                .anyMatch(down -> down.undeclared() && down.member().mayShareClusterWith(peer.identity()));
    }

    /** Returns members of the clusters whose leader may have changed in a play, each with a task that can find it. */
    SequencedMap<Interruption.Member, Integer> clustersAtRisk(int play) {
        SequencedMap<Interruption.Member, Integer> clusters = new LinkedHashMap<>();
        playbook.plan(play)
                .rewritingMembers()
                .forEach(planned ->
                        clusters.put(planned.member(), planned.tasks().getFirst()));
        handovers.stream()
                .filter(attempt -> attempt.place().play() == play)
                .forEach(attempt ->
                        clusters.putIfAbsent(attempt.leader(), attempt.place().task()));
        // A command that stops the leader causes a failover, which the plan cannot foresee.
        for (Entry change : log.ledger().all()) {
            if (change.place().play() == play
                    && change.hasUndeclaredInterruption()
                    && guards.mayRewriteConfig(change)) {
                change.interruptions()
                        .forEach(interruption -> clusters.putIfAbsent(
                                interruption.member(), change.place().task()));
            }
        }
        return clusters;
    }
}
