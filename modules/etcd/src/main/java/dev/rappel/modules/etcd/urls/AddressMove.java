package dev.rappel.modules.etcd.urls;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.cluster.AddressSettings;
import dev.rappel.modules.etcd.rpc.Endpoint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The new URLs of one member.
 *
 * @param options the options to set, apart from {@code initial-cluster}
 * @param peerUrls its peer URLs afterwards
 */
record AddressMove(MemberUrls member, SequencedMap<String, String> options, List<Endpoint.Url> peerUrls) {
    /** @throws Failure of kind REFUSED if the host lacks an address, or it is unclear which URL is to get it */
    static AddressMove of(MemberUrls member, AddressSettings settings) throws Failure, InterruptedException {
        Set<String> peerHosts = Endpoint.Url.routableHosts(member.peerUrls());
        Set<String> clientHosts = Endpoint.Url.routableHosts(member.urls(MemberUrls.ADVERTISE_CLIENTS));
        Optional<String> peer = settings.address();
        boolean peerMoves = peer.filter(address -> !peerHosts.isEmpty() && !peerHosts.contains(address))
                .isPresent();
        // After a killed run, the options may be ahead of the member list.
        boolean isShared =
                clientHosts.stream().allMatch(name -> peerHosts.contains(name) || peer.equals(Optional.of(name)));
        if (peerMoves && !isShared && settings.clientAddress().isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, member.name() + " has separate addresses for peers and clients")
                    .why("peers use %s, and clients %s"
                            .formatted(String.join(", ", peerHosts), String.join(", ", clientHosts)))
                    .help("also set etcd_client_address for it; to the present address if that stays");
        }
        Optional<String> client = settings.clientAddress().or(() -> peer.filter(_ -> isShared));
        AddressMove move = new AddressMove(
                member,
                new LinkedHashMap<>(),
                peerMoves
                        ? moved(member, "its peer URLs", member.peerUrls(), peer.get(), peerHosts)
                        : member.peerUrls());
        if (peer.isPresent() && !peerHosts.isEmpty()) {
            move.relocate(MemberUrls.ADVERTISE_PEERS, peer.get(), peerHosts);
            move.relocate(MemberUrls.LISTEN_PEERS, AddressSettings.listenAddress(member.host(), peer.get()), peerHosts);
        }
        if (client.isPresent() && !clientHosts.isEmpty()) {
            String listener = AddressSettings.listenAddress(member.host(), client.get());
            move.relocate(MemberUrls.ADVERTISE_CLIENTS, client.get(), clientHosts);
            move.relocate(MemberUrls.LISTEN_CLIENTS, listener, clientHosts);
            move.relocate(MemberUrls.LISTEN_HTTP, listener, clientHosts);
        }
        move.followRenames();
        return move;
    }

    private void relocate(String option, String address, Set<String> old) throws Failure {
        List<Endpoint.Url> before = member.urls(option);
        List<Endpoint.Url> after = moved(member, option, before, address, old);
        if (!after.equals(before)) {
            options.put(option, member.rewritten(option, url -> List.of(after.get(before.indexOf(url)))));
        }
    }

    /** Loopback and wildcard URLs stay. Among several other addresses, only the one that is advertised moves. */
    private static List<Endpoint.Url> moved(
            MemberUrls member, String what, List<Endpoint.Url> urls, String address, Set<String> old) throws Failure {
        Set<String> present = Endpoint.Url.routableHosts(urls);
        Set<String> leaving = present.size() == 1
                ? present
                : present.stream().filter(old::contains).collect(Collectors.toSet());
        if (present.contains(address) && (present.size() == 1 || old.contains(address))) {
            return urls;
        } else if (!present.isEmpty() && !present.contains(address) && leaving.size() != 1) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "cannot tell which address of %s is to become %s".formatted(member.name(), address))
                    .why(what + ": " + MemberUrls.written(urls))
                    .help("reduce them to one address besides loopback first");
        }
        return urls.stream()
                .map(url -> leaving.contains(url.host()) ? url.withHost(address) : url)
                .toList();
    }

    /** Changes the other options that name an address which the member leaves. */
    private void followRenames() throws Failure {
        Map<String, String> listeners = renames(MemberUrls.LISTEN_PEERS, MemberUrls.LISTEN_CLIENTS);
        String metrics = "listen-metrics-urls";
        if (member.urls(metrics).stream().anyMatch(url -> listeners.containsKey(url.host()))) {
            options.put(
                    metrics,
                    member.rewritten(
                            metrics, url -> List.of(url.withHost(listeners.getOrDefault(url.host(), url.host())))));
        }
        Map<String, String> names = renames(MemberUrls.ADVERTISE_CLIENTS);
        List<String> whitelist = CommaSeparated.split(List.of(member.value("host-whitelist")));
        if (whitelist.stream().anyMatch(names::containsKey)) {
            options.put(
                    "host-whitelist",
                    whitelist.stream()
                            .map(name -> names.getOrDefault(name, name))
                            .collect(Collectors.joining(",")));
        }
    }

    private Map<String, String> renames(String... urlOptions) throws Failure {
        Map<String, String> renames = new HashMap<>();
        for (String option : urlOptions) {
            Set<String> before = Endpoint.Url.routableHosts(member.urls(option));
            Set<String> after = Endpoint.Url.routableHosts(urlsAfter(option));
            after.stream()
                    .filter(name -> !before.contains(name))
                    .findFirst()
                    .ifPresent(added -> before.stream()
                            .filter(name -> !after.contains(name))
                            .forEach(name -> renames.put(name, added)));
        }
        return renames;
    }

    List<Endpoint.Url> urlsAfter(String option) throws Failure {
        return Endpoint.Url.allIn(options.getOrDefault(option, member.value(option)));
    }

    boolean changesPeerUrls() throws Failure {
        return !peerUrls.equals(member.peerUrls());
    }
}
