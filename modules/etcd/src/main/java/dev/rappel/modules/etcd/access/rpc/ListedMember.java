package dev.rappel.modules.etcd.access.rpc;

import java.util.List;

/**
 * An entry of the cluster's member list.
 *
 * @param name empty until the member has been started for the first time
 */
public record ListedMember(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public ListedMember {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }
}
