package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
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
        return of(member, settings, name -> AddressSettings.listenAddress(member.host(), name));
    }

    /** @param listenAddress returns the host's IP address for a name */
    static AddressMove of(MemberUrls member, AddressSettings settings, Parallel.Work<String, String> listenAddress)
            throws Failure, InterruptedException {
        Set<String> peerHosts = Endpoint.Url.routableHosts(member.peerUrls());
        // After a killed run, the options differ from the member list. So may an initial URL that was never updated.
        Set<String> configuredHosts = Endpoint.Url.routableHosts(
                MemberUrls.serves(member.urls(MemberUrls.LISTEN_PEERS), member.urls(MemberUrls.ADVERTISE_PEERS))
                                && member.has(MemberUrls.ADVERTISE_PEERS)
                        ? member.urls(MemberUrls.ADVERTISE_PEERS)
                        : member.peerUrls());
        Set<String> clientHosts = Endpoint.Url.routableHosts(member.urls(MemberUrls.ADVERTISE_CLIENTS));
        Optional<String> peer = settings.address();
        boolean peerMoves = peer.filter(address -> !peerHosts.isEmpty() && !peerHosts.contains(address))
                .isPresent();
        boolean isShared = clientHosts.stream()
                .allMatch(name ->
                        peerHosts.contains(name) || configuredHosts.contains(name) || peer.equals(Optional.of(name)));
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
        Map<String, String> renames = new HashMap<>();
        if (peer.isPresent() && !peerHosts.isEmpty()) {
            String listener = listenAddress.of(peer.get());
            move.relocate(MemberUrls.ADVERTISE_PEERS, peer.get(), configuredHosts);
            move.relocate(MemberUrls.LISTEN_PEERS, listener, configuredHosts);
            move.abandoned(MemberUrls.ADVERTISE_PEERS, MemberUrls.LISTEN_PEERS)
                    .forEach(old -> renames.put(old, listener));
        }
        if (client.isPresent() && !clientHosts.isEmpty()) {
            String listener = listenAddress.of(client.get());
            move.relocate(MemberUrls.ADVERTISE_CLIENTS, client.get(), clientHosts);
            move.relocate(MemberUrls.LISTEN_CLIENTS, listener, clientHosts);
            move.abandoned(MemberUrls.ADVERTISE_CLIENTS, MemberUrls.LISTEN_CLIENTS)
                    .forEach(old -> renames.put(old, listener));
            move.whitelist(client.get());
        }
        move.followRenames(renames);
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
        // Beside a wildcard, which also serves the new address, even a single address may be an additional listener.
        boolean hasWildcard = urls.stream().anyMatch(url -> url.host().matches("[0:.]+"));
        Set<String> leaving = present.size() == 1 && !hasWildcard
                ? present
                : present.stream().filter(old::contains).collect(Collectors.toSet());
        if (present.contains(address) && (present.size() == 1 || old.contains(address))) {
            return urls;
        } else if (!hasWildcard && !present.isEmpty() && !present.contains(address) && leaving.size() != 1) {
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

    /** Moves the other listeners off the addresses that the member leaves, which the host may lose afterwards. */
    private void followRenames(Map<String, String> renames) throws Failure {
        renames.keySet().removeAll(Endpoint.Url.routableHosts(urlsAfter(MemberUrls.ADVERTISE_CLIENTS)));
        for (String option : List.of(MemberUrls.LISTEN_HTTP, MemberUrls.LISTEN_METRICS)) {
            if (member.urls(option).stream().anyMatch(url -> renames.containsKey(url.host()))) {
                options.put(
                        option,
                        member.rewritten(
                                option, url -> List.of(url.withHost(renames.getOrDefault(url.host(), url.host())))));
            }
        }
    }

    /** The old name stays on the list, because a wildcard listener still answers there. */
    private void whitelist(String address) throws Failure {
        String option = "host-whitelist";
        List<String> names = CommaSeparated.split(List.of(member.value(option)));
        if (!names.contains(address) && !Collections.disjoint(names, abandoned(MemberUrls.ADVERTISE_CLIENTS))) {
            options.put(option, String.join(",", names) + "," + address);
        }
    }

    /** Returns the addresses that these options have now, and none of them afterwards. */
    private Set<String> abandoned(String... urlOptions) throws Failure {
        Set<String> before = new HashSet<>();
        Set<String> after = new HashSet<>();
        for (String option : urlOptions) {
            before.addAll(Endpoint.Url.routableHosts(member.urls(option)));
            after.addAll(Endpoint.Url.routableHosts(urlsAfter(option)));
        }
        before.removeAll(after);
        return before;
    }

    /** Returns the client and metrics URLs at which the member stops listening. */
    List<Endpoint.Url> closedListeners() throws Failure {
        List<Endpoint.Url> closed = new ArrayList<>();
        for (String option : List.of(MemberUrls.LISTEN_CLIENTS, MemberUrls.LISTEN_HTTP, MemberUrls.LISTEN_METRICS)) {
            if (options.containsKey(option)) {
                closed.addAll(member.urls(option));
                closed.removeAll(urlsAfter(option));
            }
        }
        return closed;
    }

    boolean movesClients() {
        return options.containsKey(MemberUrls.ADVERTISE_CLIENTS) || options.containsKey(MemberUrls.LISTEN_CLIENTS);
    }

    List<Endpoint.Url> urlsAfter(String option) throws Failure {
        return Endpoint.Url.allIn(options.getOrDefault(option, member.value(option)));
    }

    boolean changesPeerUrls() throws Failure {
        return !peerUrls.equals(member.peerUrls());
    }
}
