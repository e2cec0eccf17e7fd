package dev.rappel.modules.etcd.access.survey;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Parses and formats the {@code initial-cluster} option: {@code NAME=URL} pairs, in which a name may repeat. */
public final class InitialCluster {
    private InitialCluster() {}

    /**
     * Returns the peer URLs by member name, ignoring entries without a name. Stray quotes are dropped: a member
     * with data never parses the option, so a template's mistake can go unnoticed for years.
     */
    public static SequencedMap<String, List<String>> peerUrls(String option) {
        SequencedMap<String, List<String>> urls = new LinkedHashMap<>();
        for (String entry : option.replaceAll("\\\\*[\"']", "").split(",", -1)) {
            String[] parts = entry.strip().split("=", 2);
            if (parts.length == 2) {
                urls.computeIfAbsent(parts[0].strip(), _ -> new ArrayList<>()).add(parts[1].strip());
            }
        }
        return urls;
    }

    /**
     * Formats the option for a new member. etcd reads a repeated name as one member with several URLs, and matches the
     * other members by their URLs alone (server/etcdserver/api/membership/cluster.go, {@code
     * ValidateClusterAndAssignIDs}). So a peer whose name is not unique, or would need quoting, is listed by its ID.
     */
    public static String forJoin(List<ListedMember> peers, String name, List<String> peerUrls) {
        List<String> names = Stream.concat(peers.stream().map(ListedMember::name), Stream.of(name))
                .toList();
        List<String> entries = new ArrayList<>();
        for (ListedMember peer : peers) {
            boolean usable = peer.name().matches("[\\w.:@-]+") && Collections.frequency(names, peer.name()) == 1;
            peer.peerUrls()
                    .forEach(url -> entries.add((usable ? peer.name() : MemberStatus.hex(peer.id())) + "=" + url));
        }
        peerUrls.forEach(url -> entries.add(name + "=" + url));
        return String.join(",", entries);
    }
}
