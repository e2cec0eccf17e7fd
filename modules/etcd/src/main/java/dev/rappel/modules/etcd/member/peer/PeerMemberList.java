package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.PeerListener;
import dev.rappel.modules.tls.TlsSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the member list from a member's own peer port, which needs neither client credentials nor a quorum
 * (server/etcdserver/api/etcdhttp/peer.go).
 */
public final class PeerMemberList {

    private PeerMemberList() {}

    /**
     * The member list as one member knows it.
     *
     * @param self that member's own entry
     */
    public record View(PeerListener listener, ListedMember self, List<ListedMember> members) {
        public View {
            members = List.copyOf(members);
        }

        public List<ListedMember> peers() {
            return members.stream().filter(member -> !member.equals(self)).toList();
        }
    }

    /** Returns the other members of the cluster; empty if the list cannot be read. */
    public static Optional<List<ListedMember>> peersOf(HostAccess host, String unit)
            throws Failure, InterruptedException {
        return read(host, unit).map(View::peers);
    }

    /** Returns the list; empty if it cannot be read, or the member is not found in it. */
    public static Optional<View> read(HostAccess host, String unit) throws Failure, InterruptedException {
        try {
            PeerListener listener = PeerListener.of(host, unit);
            TlsSettings tls = PeerConnections.tlsSettings(
                    host, unit, listener.urls().stream().anyMatch(Endpoint.Url::tls));
            // Each URL is tried twice, because a request may time out on a busy machine.
            for (Endpoint.Url url : Collections.nCopies(2, listener.urls()).stream()
                    .flatMap(List::stream)
                    .toList()) {
                List<ListedMember> members = PeerProbe.get(host, url, tls, "/members")
                        .map(PeerMemberList::parse)
                        .orElse(List.of());
                Optional<ListedMember> self = listener.entryIn(members);
                if (self.isPresent()) {
                    return Optional.of(new View(listener, self.get(), members));
                }
            }
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
        }
        return Optional.empty();
    }

    /** Returns the list that another member's peer port serves; empty if it does not answer. */
    public static List<ListedMember> at(HostAccess host, String peerUrl, Optional<PeerHandshake> handshake)
            throws Failure, InterruptedException {
        return PeerProbe.get(host, Endpoint.Url.parse(peerUrl), PeerHandshake.tlsSettings(handshake), "/members")
                .map(PeerMemberList::parse)
                .orElse(List.of());
    }

    /**
     * Tries the URLs of these peers from the host of a member that has no leader.
     *
     * @return why each peer that cannot be reached is not, by member ID
     */
    public static Map<Long, String> unreachablePeers(HostAccess host, String unit, List<ListedMember> peers)
            throws Failure, InterruptedException {
        Map<Long, String> unreachable = new ConcurrentHashMap<>();
        var _ = Parallel.all(
                peers.stream().filter(peer -> !peer.peerUrls().isEmpty()).toList(), peer -> {
                    String written = peer.peerUrls().getFirst();
                    Endpoint.Url url = Endpoint.Url.parse(written);
                    PeerProbe.Result result =
                            PeerProbe.run(host, url, () -> PeerConnections.tlsSettings(host, unit, url.tls()));
                    switch (result) {
                        case PeerProbe.NoAnswer(String why) -> unreachable.put(peer.id(), written + ": " + why);
                        case PeerProbe.Refused(PeerHandshake.Refusal refusal) ->
                            unreachable.put(peer.id(), written + ": " + refusal.why());
                        case PeerProbe.Accepted _, PeerProbe.Forbidden _ -> {}
                    }
                    return result;
                });
        return unreachable;
    }

    private static List<ListedMember> parse(String body) {
        List<ListedMember> members = new ArrayList<>();
        try {
            for (JsonNode member : JsonMapper.shared().readTree(body)) {
                members.add(new ListedMember(
                        member.path("id").bigIntegerValue().longValue(),
                        member.path("name").asString(""),
                        texts(member.path("peerURLs")),
                        texts(member.path("clientURLs")),
                        member.path("isLearner").asBoolean(false)));
            }
        } catch (JacksonException e) {
            return List.of();
        }
        return Collections.unmodifiableList(members);
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }
}
