package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.ClusterStates;
import dev.rappel.modules.etcd.Otherwise;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.DataHash;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Builds comparisons of clusters whose member N runs on host hN. */
public final class Comparisons {
    private Comparisons() {}

    /** Each letter stands for the hash of one voter; {@code -} is a voter that is down. */
    public static DataComparison byHash(String hashes) {
        return byHash(ClusterStates.cluster(hashes.length(), 1), hashes);
    }

    public static DataComparison byHash(ClusterState all, String hashes) {
        ClusterState cluster = all;
        SequencedMap<MemberReport.Answered, DataHash> answers = new LinkedHashMap<>();
        for (int i = 0; i < hashes.length(); i++) {
            MemberReport.Answered member = all.answered().get(i);
            if (hashes.charAt(i) == '-') {
                cluster = ClusterStates.without(cluster, member.host());
            } else {
                answers.put(member, new DataHash(member.status().id(), hashes.charAt(i), -1, 50));
            }
        }
        return new DataComparison(cluster, HashRound.groups(answers, 50), List.of());
    }

    /** Compares idle voters that have these revisions at the same applied index. */
    public static DataComparison byRevision(long... revisions) {
        ClusterState cluster = ClusterStates.cluster(revisions.length, 1);
        SequencedMap<MemberReport.Answered, List<MemberStatus>> readings = new LinkedHashMap<>();
        for (int i = 0; i < revisions.length; i++) {
            readings.put(cluster.answered().get(i), Collections.nCopies(8, status(revisions[i], 100, 100)));
        }
        return new DataComparison(cluster, new RevisionReadings(readings).groups(), List.of());
    }

    /** Returns a cluster whose last member is a learner. */
    public static ClusterState withLearner(int members) {
        ClusterState voters = ClusterStates.cluster(members, 1);
        List<ListedMember> listed = new ArrayList<>(voters.listed());
        listed.set(members - 1, new ListedMember(members, "h" + members, List.of(), List.of(), true));
        return new ClusterState(
                voters.answered().stream()
                        .<MemberReport>map(member -> ClusterStates.withList(member, listed)
                                .with(Otherwise.status(
                                        member.status(), 1, member.status().id() == members)))
                        .toList(),
                Map.of());
    }

    static MemberStatus status(long revision, long applied, long committed) {
        return StatusBuilder.member(1)
                .version("3.7.1")
                .raftIndex(committed)
                .raftApplied(applied)
                .revision(revision)
                .build();
    }
}
