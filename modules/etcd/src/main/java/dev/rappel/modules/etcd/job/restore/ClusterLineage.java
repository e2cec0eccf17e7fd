package dev.rappel.modules.etcd.job.restore;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.RestoreHistory;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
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
        /** The snapshot records a different cluster, or has only other members than the hosts' original data. */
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
        if (members.stream().anyMatch(member -> member.data().sharesMemberWith(snapshot.backend()))) {
            return Origin.OWN;
        }
        // A restore gives all members new IDs, and a cluster without keys has nothing to lose.
        boolean hasOwnKeys = members.stream().noneMatch(MemberToRestore::isFromRestore)
                && members.stream()
                        .flatMap(member -> member.data().backend().stream())
                        .anyMatch(backend -> backend.revision() > 1);
        return hasOwnKeys
                        && !clusters().isEmpty()
                        && !snapshot.backend().members().isEmpty()
                ? Origin.FOREIGN
                : Origin.UNKNOWN;
    }

    /** Whether the data of an excluded host is from the hosts' cluster or the snapshot's, or has replaced such data. */
    boolean isRelated(StoredData excluded, SnapshotSummary snapshot) {
        return excluded.memberships().stream()
                        .anyMatch(id -> hadMemberOf(id) || snapshot.cluster().equals(Optional.of(id)))
                || excluded.sharesMemberWith(snapshot.backend());
    }

    static String describeOrigin(SnapshotSummary snapshot) {
        String members = snapshot.backend().members().stream()
                .map(member -> member.name() + "=" + String.join(",", member.peerUrls()))
                .sorted()
                .collect(Collectors.joining(", "));
        return snapshot.describe() + " is from "
                + snapshot.cluster().map(id -> "cluster " + id).orElse("a cluster")
                + (members.isEmpty() || snapshot.salvage().isPresent() ? "" : " with the members " + members);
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

    /** Returns the problem of hosts that belong to several clusters. */
    Optional<ClusterProblem> problem() {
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
        return Optional.empty();
    }
}
