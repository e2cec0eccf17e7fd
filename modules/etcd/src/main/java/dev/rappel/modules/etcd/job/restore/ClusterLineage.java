package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.RestoreHistory;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Determines from the hosts' data directories whether the hosts and a snapshot belong to the same cluster. */
record ClusterLineage(List<MemberToRestore> members) {
    /** How a snapshot relates to the hosts. */
    enum Origin {
        /**
         * The snapshot was taken from the hosts' cluster, or from a cluster that the hosts' cluster was restored
         * from.
         */
        OWN,
        /** The snapshot records a different cluster. */
        FOREIGN,
        /** The snapshot records no cluster, or the hosts have no data to compare it with. */
        UNKNOWN
    }

    ClusterLineage {
        members = List.copyOf(members);
    }

    /**
     * Returns the hosts that have data, grouped by cluster ID. The hosts of a partially completed restore form one
     * group.
     */
    SequencedMap<String, List<String>> clusters() {
        List<MemberToRestore> left = new ArrayList<>(members);
        left.removeIf(member -> member.data().cluster().isEmpty());
        SequencedMap<String, List<String>> clusters = new LinkedHashMap<>();
        while (!left.isEmpty()) {
            List<MemberToRestore> group = new ArrayList<>(List.of(left.removeFirst()));
            for (int i = 0; i < group.size(); i++) {
                MemberToRestore member = group.get(i);
                List<MemberToRestore> linked = left.stream()
                        .filter(other ->
                                other.data().cluster().equals(member.data().cluster())
                                        || member.awaits(other)
                                        || other.awaits(member))
                        .toList();
                left.removeAll(linked);
                group.addAll(linked);
            }
            clusters.put(
                    group.getFirst().data().cluster().orElseThrow(),
                    group.stream().map(MemberToRestore::host).toList());
        }
        return clusters;
    }

    /** Whether any of the hosts is or was a member of that cluster. */
    boolean hadMemberOf(String cluster) {
        return members.stream().anyMatch(member -> member.data().memberships().contains(cluster));
    }

    Origin originOf(SnapshotSummary snapshot) {
        if (snapshot.cluster().isPresent()) {
            String id = snapshot.cluster().get();
            if (hadMemberOf(id)
                    || members.stream().anyMatch(member -> member.data().descendsFrom(id))) {
                return Origin.OWN;
            }
            return clusters().isEmpty() ? Origin.UNKNOWN : Origin.FOREIGN;
        }
        // A member id is a hash of the member's URLs and the cluster's token.
        Set<Long> listed =
                snapshot.backend().members().stream().map(ListedMember::id).collect(Collectors.toSet());
        return members.stream()
                        .flatMap(member -> member.data().members().stream())
                        .anyMatch(member -> listed.contains(member.id()))
                ? Origin.OWN
                : Origin.UNKNOWN;
    }

    /** Returns the split that an earlier restore has left among the hosts. A half-finished one is no split. */
    Optional<ClusterProblem> split(List<QuorumProbe> probes) {
        return clusters().size() <= 1
                ? Optional.empty()
                : ClusterSplit.among(members.stream()
                                .map(member -> new ClusterSplit.Member(
                                        member.host(),
                                        member.data().cluster(),
                                        activity(member, probes),
                                        history(member),
                                        Optional.empty()))
                                .toList())
                        .map(ClusterSplit::problem);
    }

    private static RestoreHistory history(MemberToRestore member) {
        Optional<String> token = member.token().map(RestoreToken::text);
        return new RestoreHistory(
                token.filter(member::isRestored),
                token.filter(member::isPrepared),
                member.data().origins(),
                member.data().replaced());
    }

    private static ClusterSplit.Activity activity(MemberToRestore member, List<QuorumProbe> probes) {
        QuorumProbe.Finding finding = probes.stream()
                .filter(probe -> probe.host().equals(member.host()))
                .map(QuorumProbe::finding)
                .findFirst()
                .orElse(QuorumProbe.Finding.UNKNOWN);
        return switch (finding) {
            case SERVES -> ClusterSplit.Activity.TAKES_WRITES;
            case LOST -> member.isRunning() ? ClusterSplit.Activity.TAKES_NO_WRITES : ClusterSplit.Activity.STOPPED;
            case LEARNER, UNKNOWN -> ClusterSplit.Activity.UNKNOWN;
        };
    }

    /**
     * @param accepted the id of another cluster whose snapshot the operator wants
     */
    Optional<ClusterProblem> problem(SnapshotSummary snapshot, Optional<String> accepted) {
        SequencedMap<String, List<String>> clusters = clusters();
        if (clusters.size() > 1) {
            return Optional.of(new ClusterProblem(
                    "the hosts",
                    "they belong to several clusters: "
                            + clusters.entrySet().stream()
                                    .map(cluster -> String.join(", ", cluster.getValue()) + " to " + cluster.getKey())
                                    .collect(Collectors.joining("; ")),
                    "restore one cluster at a time, and select its hosts with -l; to reuse a host of"
                            + " another cluster, stop its etcd and move its data aside first"));
        }
        if (originOf(snapshot) != Origin.FOREIGN || accepted.equals(snapshot.cluster())) {
            return Optional.empty();
        }
        String origin = snapshot.cluster().orElseThrow();
        return Optional.of(new ClusterProblem(
                "the snapshot",
                "it is from cluster %s, but the hosts belong to cluster %s"
                        .formatted(origin, clusters.firstEntry().getKey()),
                "check the file and the inventory; to replace the hosts' data with that of the other cluster: -e"
                        + " etcd_restore_from_cluster="
                        + origin));
    }
}
