package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the peer URLs that a member gets in the restored cluster. etcd ignores {@code initial-advertise-peer-urls}
 * after its first start, so that option may name an address that the member left long ago. A member list may be just
 * as old, if the host's address has changed since. Only a URL that leads to the member's listener will do.
 *
 * @param lists the member lists in the hosts' data and in the snapshot, this host's first
 * @param addresses those of the member's host
 * @param others those of the other hosts of the restore
 */
record PeerUrlChoice(
        MemberToRestore member, List<List<ListedMember>> lists, HostAddresses addresses, List<HostAddresses> others) {
    /** What a connection to a URL meets. */
    enum Answer {
        ACCEPTED,
        /** The address exists, and nothing listens there; or a firewall rejects the connection. */
        REFUSED,
        UNREACHABLE,
        /** The connection could not be tried. */
        UNKNOWN
    }

    /** Connects to a member's URL. */
    interface Network {
        /** Returns the best answer that another host of the restore gets; without one, the member's own host tries. */
        Answer fromPeers(Endpoint.Url url) throws Failure, InterruptedException;

        Answer fromItself(Endpoint.Url url) throws Failure, InterruptedException;
    }

    /**
     * @param urls separated by commas
     * @param verified false if they lead to the member only if something forwards them, and that could not be tested
     * @param problem why the other members could not reach the member at any URL
     */
    record Result(String urls, boolean verified, Optional<ClusterProblem> problem) {}

    PeerUrlChoice {
        lists = List.copyOf(lists);
        others = List.copyOf(others);
    }

    /** Returns the host names and addresses that {@link #choose} needs resolved. */
    static Stream<String> hostsIn(MemberToRestore member, List<List<ListedMember>> lists) {
        return Stream.concat(candidates(member, lists).stream(), Stream.of(member.listenPeerUrls()))
                .flatMap(urls -> parse(urls).stream())
                .map(Endpoint.Url::host);
    }

    Result choose(Network network) throws Failure, InterruptedException {
        List<List<String>> direct = candidates(member, lists).stream()
                .map(urls -> urls.stream().anyMatch(this::leadsToMember) ? urls : List.<String>of())
                .filter(urls -> !urls.isEmpty())
                .toList();
        // Loopback URLs come last: they suit a single member, but no other could ever join it.
        for (List<String> urls : direct) {
            if (!isLocal(urls) && isReachable(urls, network)) {
                return verified(urls);
            }
        }
        Optional<Result> forwarded = forwarded(network);
        if (forwarded.isPresent()) {
            return forwarded.get();
        }
        Optional<List<String>> local =
                direct.stream().filter(PeerUrlChoice::isLocal).findFirst();
        if (others.isEmpty() && local.isPresent()) {
            return verified(local.get());
        }
        for (String url : listenerUrls()) {
            if (isReachable(List.of(url), network)) {
                return verified(List.of(url));
            }
        }
        List<String> first = Stream.concat(direct.stream(), own(member, lists).stream())
                .findFirst()
                .orElseThrow();
        // RestoredCluster judges loopback URLs, which work if all members share a machine.
        return others.isEmpty() || isLocal(first)
                ? new Result(text(first), direct.contains(first), Optional.empty())
                : new Result(text(first), false, Optional.of(unreachable(first, direct.contains(first))));
    }

    /** Returns the member's own URLs if NAT, a proxy or a container engine may forward them to it. */
    private Optional<Result> forwarded(Network network) throws Failure, InterruptedException {
        // The host cannot judge the names and addresses of a container's own network.
        boolean ownNetwork = member.member().deployment() instanceof Deployment.Container
                && listeners().stream().noneMatch(this::isAddressOfHost);
        for (List<String> urls : own(member, lists)) {
            if (isLocal(urls) || urls.stream().anyMatch(this::leadsToMember)) {
                continue;
            }
            for (Endpoint.Url url : parse(urls)) {
                if (leadsToOtherHost(url)) {
                    continue;
                }
                Answer answer = ownNetwork ? Answer.UNKNOWN : network.fromPeers(url);
                // Until its restart, the member itself still listens where its previous options said.
                if (answer == Answer.ACCEPTED
                        && !(addresses.has(url.host()) && member.member().runsOldConfig())) {
                    return Optional.of(verified(urls));
                }
                boolean untested = answer == Answer.UNKNOWN
                        || (answer == Answer.REFUSED
                                && !addresses.has(url.host())
                                && member.member().process().isEmpty());
                if (untested) {
                    return Optional.of(new Result(text(urls), ownNetwork, Optional.empty()));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the other hosts can connect to one of the URLs, which lead to the member, once it listens. */
    private boolean isReachable(List<String> urls, Network network) throws Failure, InterruptedException {
        if (others.isEmpty()) {
            return true;
        }
        for (Endpoint.Url url : parse(urls)) {
            Answer answer = network.fromPeers(url);
            boolean closed = answer == Answer.UNREACHABLE || (answer == Answer.REFUSED && isFirewalled(url, network));
            if (!closed) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a port that has refused the peers is open for its own host. Both are asked twice, because a member in a
     * crash loop opens and closes the port in between.
     */
    private static boolean isFirewalled(Endpoint.Url url, Network network) throws Failure, InterruptedException {
        return network.fromItself(url) == Answer.ACCEPTED
                && network.fromPeers(url) == Answer.REFUSED
                && network.fromItself(url) == Answer.ACCEPTED;
    }

    private boolean leadsToOtherHost(Endpoint.Url url) {
        return !addresses.has(url.host())
                && others.stream()
                        .flatMap(other -> other.own().stream())
                        .anyMatch(addresses.resolve(url.host())::contains);
    }

    /** Returns the URLs of the member's listeners. One on all addresses gets the host of a URL that the member has had. */
    private List<String> listenerUrls() {
        List<String> known = own(member, lists).stream()
                .flatMap(urls -> parse(urls).stream())
                .map(Endpoint.Url::host)
                .filter(host -> !Endpoint.isLocal(host) && addresses.has(host))
                .toList();
        return listeners().stream()
                .flatMap(listener -> (HostAddresses.isWildcard(listener)
                                ? known.stream()
                                : Stream.of(listener.host()).filter(_ -> isAddressOfHost(listener)))
                        .map(host -> "%s://%s:%d"
                                .formatted(
                                        listener.tls() ? "https" : "http",
                                        host.contains(":") ? "[" + host + "]" : host,
                                        listener.port())))
                .distinct()
                .toList();
    }

    private boolean isAddressOfHost(Endpoint.Url listener) {
        return !Endpoint.isLocal(listener.host()) && addresses.has(listener.host());
    }

    /** Returns the member's own URLs, then those that a member of its name has, as they must do after a lost disk. */
    private static List<List<String>> candidates(MemberToRestore member, List<List<ListedMember>> lists) {
        Stream<List<String>> namesakes = lists.stream()
                .flatMap(List::stream)
                .filter(listed -> listed.name().equals(member.name()))
                .map(ListedMember::peerUrls);
        return Stream.of(listedById(member, lists), namesakes, own(member, lists).stream())
                .flatMap(urls -> urls)
                .distinct()
                .toList();
    }

    /** Returns the URLs that are or were certainly this member's. Those of a namesake may belong to another machine. */
    private static List<List<String>> own(MemberToRestore member, List<List<ListedMember>> lists) {
        return Stream.concat(listedById(member, lists), Stream.of(member.configuredPeerUrls()))
                .distinct()
                .toList();
    }

    private static Stream<List<String>> listedById(MemberToRestore member, List<List<ListedMember>> lists) {
        return lists.stream()
                .flatMap(List::stream)
                .filter(listed -> member.data().member().equals(Optional.of(listed.id())))
                .map(ListedMember::peerUrls);
    }

    private List<Endpoint.Url> listeners() {
        return parse(member.listenPeerUrls());
    }

    private boolean leadsToMember(String written) {
        List<Endpoint.Url> urls = parse(List.of(written));
        boolean isListener =
                member.listenPeerUrls().contains(written) && urls.stream().noneMatch(HostAddresses::isWildcard);
        return isListener
                || urls.stream()
                        .anyMatch(url -> listeners().stream().anyMatch(listener -> addresses.leadsTo(url, listener)));
    }

    private static boolean isLocal(List<String> urls) {
        return urls.stream().allMatch(Endpoint::isLocalUrl);
    }

    private Result verified(List<String> urls) {
        return new Result(text(urls), true, Optional.empty());
    }

    /** Keeps the configuration's order, which is part of the token of a restore that an earlier run has begun. */
    private String text(List<String> urls) {
        List<String> configured = member.configuredPeerUrls();
        return String.join(",", Set.copyOf(urls).equals(Set.copyOf(configured)) ? configured : urls);
    }

    private ClusterProblem unreachable(List<String> urls, boolean listensThere) {
        return listensThere
                ? new ClusterProblem(
                        member.host(),
                        "the other hosts cannot connect to its peer URL " + text(urls),
                        "open the peer port for them; or exclude the host with -l, and add it after the restore")
                : new ClusterProblem(
                        member.host(),
                        "its peer URL %s does not lead to its listen-peer-urls, %s"
                                .formatted(text(urls), String.join(",", member.listenPeerUrls())),
                        "set initial-advertise-peer-urls and listen-peer-urls to an address of the host that the others can reach");
    }

    /** Skips Unix sockets, and URLs with a variable that could not be expanded. */
    static List<Endpoint.Url> parse(List<String> urls) {
        List<Endpoint.Url> parsed = new ArrayList<>();
        for (String url : urls) {
            try {
                parsed.add(Endpoint.Url.parse(url));
            } catch (Failure notHttp) {
                // No host can connect to it.
            }
        }
        return parsed;
    }
}
