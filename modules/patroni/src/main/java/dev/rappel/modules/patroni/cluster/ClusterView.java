package dev.rappel.modules.patroni.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a cluster as seen from one member's host.
 *
 * <p>A replica counts as streaming only if its upstream server lists it: before Patroni 3.0.4, a replica that is cut
 * off reports the same state as a healthy one.
 *
 * @param self the name of that member
 * @param members all members; the leader was queried before the others
 */
public record ClusterView(
        String self, List<ClusterMember> members, DynamicConfig config, boolean paused, boolean switchoverScheduled) {
    public ClusterView {
        members = List.copyOf(members);
    }

    public Optional<ClusterMember> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Returns the member from whose host the cluster was queried. */
    public ClusterMember own() {
        return member(self).orElseThrow();
    }

    public List<ClusterMember> others() {
        return members.stream().filter(member -> !member.name().equals(self)).toList();
    }

    /** Returns the member that holds the leader key and confirms that it runs as the leader. */
    public Optional<ClusterMember> leader() {
        return members.stream()
                .filter(member -> member.isLeader() && member.isRunning())
                .filter(member -> member.status().orElseThrow().leads())
                .findFirst();
    }

    /** Whether this host's member is the {@link #leader}. */
    public boolean leads() {
        return leader().filter(leader -> leader.name().equals(self)).isPresent();
    }

    /** Whether the leader itself replicates from another cluster. */
    public boolean isStandbyCluster() {
        return members.stream().anyMatch(ClusterMember::isStandbyLeader);
    }

    /** The number of synchronous standbys that Patroni maintains; 0 unless synchronous mode applies. */
    public int synchronousCount() {
        return isStandbyCluster() ? 0 : config.synchronousCount();
    }

    /** Whether the holder of the leader key, if any, has answered, and no member may be accepting writes. */
    public boolean isDown() {
        return members.stream()
                .noneMatch(member ->
                        member.status().map(PatroniStatus::mayServeAsLeader).orElse(member.isLeader()));
    }

    /** Returns the {@code sync_state} of a member that streams directly from the leader. */
    public Optional<String> syncState(ClusterMember replica) {
        return leader().flatMap(ClusterMember::status)
                .map(status -> status.standbys().get(replica.name()));
    }

    /** Whether a replica streams from the leader or from its {@code replicatefrom} source. */
    public boolean streams(ClusterMember replica) {
        return syncState(replica).isPresent()
                || replica.source()
                        .flatMap(this::member)
                        .flatMap(ClusterMember::status)
                        .filter(source -> source.standbys().containsKey(replica.name()))
                        .isPresent();
    }

    /**
     * Whether a replica has received all that the leader had written, and has replayed nearly all of it. A small lag is
     * not enough, because the leader lists a connection that drops all packets as streaming for up to a minute.
     */
    public boolean isCaughtUp(ClusterMember replica) {
        Optional<Long> position = leader().flatMap(ClusterMember::status).map(PatroniStatus::replayed);
        return position.isPresent()
                && replica.status()
                        .filter(status -> status.isRunning() && status.received() >= position.get())
                        .filter(status -> position.get() - status.replayed() <= config.maximumLag())
                        .isPresent();
    }

    /** Returns why a replica does not follow the leader; empty if it does, or if it is meant to trail it. */
    public Optional<String> replicationProblem(ClusterMember replica) {
        if (replica.status().isEmpty()) {
            return Optional.of(replica.name() + " does not answer");
        }
        if (!replica.isRunning()) {
            return Optional.of("PostgreSQL on " + replica.name() + " is "
                    + replica.status().get().state());
        }
        if (replica.isDelayed()) {
            return Optional.empty();
        }
        if (!streams(replica)) {
            return Optional.of(replica.name() + " is not streaming");
        }
        return isCaughtUp(replica) ? Optional.empty() : Optional.of(replica.name() + " has not caught up");
    }

    /** Whether a replica is a synchronous standby according to both Patroni and the primary. */
    public boolean isSynchronous(ClusterMember replica) {
        return replica.isSynchronous()
                && syncState(replica).filter(Set.of("sync", "quorum")::contains).isPresent();
    }

    /** Whether judging a member takes facts about its server that Patroni does not report. */
    boolean needsInspection(ClusterMember member) {
        Optional<PatroniStatus> leader = leader().flatMap(ClusterMember::status);
        if (leader.isEmpty() || !member.isRunning()) {
            return false;
        }
        PatroniStatus status = member.status().orElseThrow();
        boolean manualQuorum =
                synchronousCount() == 0 && leader.get().standbys().containsValue("quorum");
        if (member.isLeader()) {
            return manualQuorum
                    || (member.isStandbyLeader() && status.hasWalSource().isEmpty());
        }
        return (manualQuorum && member.name().equals(self))
                || !streams(member)
                || status.replayed() < leader.get().replayed();
    }

    ClusterView withMembers(List<ClusterMember> others) {
        return new ClusterView(self, others, config, paused, switchoverScheduled);
    }

    /** Returns what keeps the cluster from being healthy, apart from a pause and from lag. */
    public List<String> problems() {
        if (leader().isEmpty()) {
            return List.of("there is no running primary");
        }
        List<String> problems = new ArrayList<>();
        leader().filter(ClusterMember::isCutOff)
                .ifPresent(leader -> problems.add("the standby leader " + leader.name()
                        + " is not streaming from its source, and has no archive"));
        members.stream()
                .filter(member -> member.shouldStream() && !(member.isRunning() && streams(member)))
                .forEach(member -> replicationProblem(member).ifPresent(problems::add));
        long eligible = members.stream()
                .filter(member -> syncState(member).isPresent() && member.mayBeSynchronous())
                .count();
        if (members.stream().filter(this::isSynchronous).count() < Math.min(eligible, synchronousCount())) {
            problems.add("a synchronous standby is missing");
        }
        return Collections.unmodifiableList(problems);
    }
}
