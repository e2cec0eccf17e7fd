package dev.rappel.lab.cluster;

import java.util.List;
import java.util.Optional;

/** The status of all members, each queried on its own host at about the same time. */
public record ClusterStatus(List<LabMemberStatus> members) {
    public ClusterStatus {
        members = List.copyOf(members);
    }

    /** Returns the leader if exactly one member claims leadership. */
    public Optional<LabMember> leader() {
        List<LabMember> leaders = members.stream()
                .filter(LabMemberStatus::isLeader)
                .map(LabMemberStatus::member)
                .toList();
        return leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty();
    }

    /** Whether every member responds and there is a leader. */
    public boolean isHealthy() {
        return leader().isPresent() && members.stream().allMatch(m -> m.answer().isPresent());
    }

    /**
     * Whether the cluster version, and the storage version where reported, match the members'
     * version. A new cluster reports 3.0 for its first few seconds.
     */
    public boolean settled() {
        return isHealthy()
                && members.stream().flatMap(member -> member.answer().stream()).allMatch(ClusterStatus::settled);
    }

    private static boolean settled(LabMemberStatus.Answer answer) {
        String expected = answer.version().minorLine() + ".0";
        boolean reportsStorage = answer.version().minor() >= 6;
        return answer.clusterVersion().equals(expected)
                && (!reportsStorage || answer.storageVersion().equals(Optional.of(expected)));
    }
}
