package dev.rappel.modules.etcd.host.restart;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.cluster.PeerListener;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Reads the member list from a member's own peer port, which needs neither client credentials nor a quorum
 * (server/etcdserver/api/etcdhttp/peer.go).
 */
public final class PeerMemberList {
    private static final ObjectMapper JSON = new ObjectMapper();

    private PeerMemberList() {}

    /** Returns the other members of the cluster; empty if the list cannot be read. */
    public static Optional<List<ListedMember>> peersOf(HostAccess host, String unit)
            throws Failure, InterruptedException {
        try {
            PeerListener listener = PeerListener.of(host, unit);
            TlsSettings tls = PeerConnections.tlsSettings(
                    host, unit, listener.urls().stream().anyMatch(Endpoint.Url::tls));
            // Each URL is tried twice, because a request may time out on a busy machine.
            for (Endpoint.Url url : Stream.concat(listener.urls().stream(), listener.urls().stream())
                    .toList()) {
                List<ListedMember> members = PeerProbe.get(host, url, tls, "/members")
                        .map(PeerMemberList::parse)
                        .orElse(List.of());
                List<ListedMember> peers = members.stream()
                        .filter(member -> !member.name().equals(listener.name()))
                        .toList();
                if (peers.size() == members.size() - 1) {
                    return Optional.of(peers);
                }
            }
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
        }
        return Optional.empty();
    }

    /**
     * Tries the peer URLs of the member list from the host of a member that has no leader.
     *
     * @return why each peer that cannot be reached is not, by name; empty if the member's own peer port does not answer
     */
    public static Optional<SortedMap<String, String>> unreachablePeers(HostAccess host, String unit)
            throws Failure, InterruptedException {
        Optional<List<ListedMember>> peers = peersOf(host, unit);
        if (peers.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<String, String> unreachable = new ConcurrentSkipListMap<>();
        var _ = Parallel.all(
                peers.get().stream().filter(peer -> !peer.peerUrls().isEmpty()).toList(), peer -> {
                    String written = peer.peerUrls().getFirst();
                    Endpoint.Url url = Endpoint.Url.parse(written);
                    PeerProbe.Result result =
                            PeerProbe.run(host, url, () -> PeerConnections.tlsSettings(host, unit, url.tls()));
                    switch (result) {
                        case PeerProbe.NoAnswer(String why) -> unreachable.put(peer.name(), written + ": " + why);
                        case PeerProbe.Refused(PeerHandshake.Refusal refusal) ->
                            unreachable.put(peer.name(), written + ": " + refusal.why());
                        case PeerProbe.Accepted _, PeerProbe.Forbidden _ -> {}
                    }
                    return result;
                });
        return Optional.of(unreachable);
    }

    private static List<ListedMember> parse(String body) {
        List<ListedMember> members = new ArrayList<>();
        try {
            for (JsonNode member : JSON.readTree(body)) {
                List<String> urls = new ArrayList<>();
                member.path("peerURLs").forEach(url -> urls.add(url.asText()));
                members.add(new ListedMember(
                        member.path("id").bigIntegerValue().longValue(),
                        member.path("name").asText(),
                        urls,
                        List.of(),
                        member.path("isLearner").asBoolean()));
            }
        } catch (JsonProcessingException e) {
            return List.of();
        }
        return members;
    }
}
