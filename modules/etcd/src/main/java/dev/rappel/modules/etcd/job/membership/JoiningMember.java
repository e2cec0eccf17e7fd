package dev.rappel.modules.etcd.job.membership;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The identity of a new member.
 *
 * @param members the member list when it joins, which includes it if an earlier run has added it
 */
record JoiningMember(String name, List<String> peerUrls, List<ListedMember> members) {
    /** Returns the entry that already has its peer URLs. */
    Optional<ListedMember> listed() {
        return members.stream().filter(m -> m.peerUrls().equals(peerUrls)).findFirst();
    }

    List<ListedMember> peers() {
        return members.stream().filter(m -> !m.peerUrls().equals(peerUrls)).toList();
    }

    /** Returns the options for its first start. They come from the member list, because those of any host may be stale. */
    Map<String, String> initialOptions() {
        return new TreeMap<>(Map.of(
                "initial-advertise-peer-urls", String.join(",", peerUrls),
                "initial-cluster", InitialCluster.forJoin(peers(), name, peerUrls),
                "initial-cluster-state", "existing"));
    }
}
