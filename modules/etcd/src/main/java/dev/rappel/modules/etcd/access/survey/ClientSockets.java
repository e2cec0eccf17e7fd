package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where a member accepts clients, as its host's packet filter sees that.
 *
 * @param listeners its sockets for clients; never one for peers
 * @param ownPorts the source ports of Rappel's connections to them
 * @param knowsTypeof whether the host's {@code nft} can declare a set with {@code typeof}
 */
public record ClientSockets(List<ListeningSocket> listeners, Set<Integer> ownPorts, boolean knowsTypeof) {
    private static final Pattern BEFORE_TYPEOF = Pattern.compile("\\bv0\\.([0-8]\\b|9\\.[0-3]\\b)");

    public ClientSockets {
        listeners = List.copyOf(listeners);
        ownPorts = Set.copyOf(ownPorts);
    }

    /**
     * Reads the sockets of the member on a host.
     *
     * @param peerUrls its URLs in the member list, which may differ from its files
     * @throws Failure if the host's nftables cannot filter them; its {@code what} says why
     */
    public static ClientSockets filterable(Etcd etcd, List<String> peerUrls) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        RunningMemberOptions running = MemberConnector.running(etcd);
        if (running.isolated()) {
            throw unfit("the member on " + host.name() + " has a network of its own");
        }
        KeywordLines facts = KeywordLines.parse(SafetyQuery.of(
                        "the sockets of etcd",
                        ScriptFactory.text(ClientSockets.class, "client-sockets.sh"),
                        running.pid())
                .output(host));
        if (facts.first("nft").isEmpty()) {
            throw unfit(host.name() + " lacks nft; install the package nftables");
        } else if (!facts.all("user").equals(List.of("0"))) {
            throw unfit("nft needs `become: true` on " + host.name());
        }
        List<Endpoint.Url> clients = new ArrayList<>(
                Endpoint.Url.allIn(running.option("listen-client-urls").orElse("http://localhost:2379")));
        clients.addAll(
                Endpoint.Url.allIn(running.option("listen-client-http-urls").orElse("")));
        List<Endpoint.Url> peers = new ArrayList<>(
                Endpoint.Url.allIn(running.option("listen-peer-urls").orElse("http://localhost:2380")));
        peers.addAll(Endpoint.Url.allIn(String.join(",", peerUrls)));
        ClientSockets sockets = of(facts, clients, peers);
        if (sockets.listeners().isEmpty()) {
            throw unfit("the member on " + host.name() + " has no TCP socket that is only for clients");
        }
        return sockets;
    }

    static ClientSockets of(KeywordLines facts, List<Endpoint.Url> clients, List<Endpoint.Url> peers) {
        // The files may already name the member's next address, so a client port counts at any address of the process.
        List<ListeningSocket> listeners = facts.all("listening").stream()
                .map(line -> ListeningSocket.parse(line.split(" ", 2)[0]))
                .filter(socket -> clients.stream().anyMatch(url -> url.port() == socket.port()))
                .filter(socket -> peers.stream().noneMatch(socket::isAt))
                .filter(socket -> peers.stream().noneMatch(url -> url.port() == socket.port())
                        || clients.stream().anyMatch(socket::isAt))
                .distinct()
                .toList();
        Set<Integer> ownPorts = new HashSet<>();
        for (String line : facts.all("own")) {
            String[] ends = line.split(" ", 2);
            int remotePort = ListeningSocket.parse(ends[1]).port();
            if (listeners.stream().anyMatch(listener -> listener.port() == remotePort)) {
                ownPorts.add(ListeningSocket.parse(ends[0]).port());
            }
        }
        return new ClientSockets(listeners, ownPorts, facts.all("nft").stream().noneMatch(BEFORE_TYPEOF.asPredicate()));
    }

    private static Failure unfit(String why) {
        return Failure.of(Failure.Kind.REFUSED, why);
    }
}
