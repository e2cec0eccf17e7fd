package dev.rappel.rehearsal;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which twin host carries which of production's addresses, and what production's names resolve to. */
final class TwinTopology {
    /** The port for clients of a member that only a proxy can reach. It must differ from etcd's own. */
    private static final int PROXY_PORT = 32379;

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final List<CapturedMember> members;

    TwinTopology(Manifest manifest) {
        this.members = manifest.members();
    }

    /**
     * How clients reach a member.
     *
     * @param url the URL inside the twin
     * @param address the address that this URL leads to
     */
    record ClientEndpoint(MemberUrl url, InetAddress address) {
        /** Returns the port on the twin host's own address, to which this machine connects. */
        int outerPort() {
            return address instanceof Inet4Address && !address.isLoopbackAddress() ? url.port() : PROXY_PORT;
        }
    }

    /** Returns the reasons why the members cannot be connected; the other methods require that there are none. */
    List<String> blockers() {
        List<String> blockers = new ArrayList<>();
        for (CapturedMember member : members) {
            String host = member.host().inventoryName();
            if (members.size() > 1 && peerAddresses(member).stream().noneMatch(a -> isExclusive(member, a))) {
                blockers.add("%s: the peer URL %s has no address of its own, and the twin gives each member a host"
                        .formatted(host, String.join(",", member.peerUrls())));
            } else if (clientEndpoints(member).findAny().isEmpty()) {
                blockers.add("%s: the client URL %s has no IP address"
                        .formatted(host, String.join(",", member.clientUrls())));
            }
        }
        return blockers;
    }

    /** Returns the addresses that a member's host carries. One that several hosts use is local on each of them. */
    List<InetAddress> ownAddresses(CapturedMember member) {
        Stream<InetAddress> used = Stream.concat(
                member.host().addresses().stream().map(InetAddress::ofLiteral),
                MemberUrl.parse(member.clientUrls()).stream().flatMap(url -> resolve(member, url.host()).stream()));
        return Stream.concat(
                        peerAddresses(member).stream(),
                        used.filter(address -> others(member)
                                .noneMatch(other -> peerAddresses(other).contains(address))))
                .filter(TwinTopology::isRoutable)
                .distinct()
                .toList();
    }

    /** Returns the addresses that a member's host reaches on the other hosts. */
    List<InetAddress> remoteAddresses(CapturedMember member) {
        return others(member)
                .flatMap(other -> ownAddresses(other).stream().filter(address -> isExclusive(other, address)))
                .toList();
    }

    /** Returns the source address for a destination. Peer addresses come first, since peers verify it. */
    Optional<InetAddress> source(CapturedMember member, InetAddress destination) {
        return ownAddresses(member).stream()
                .filter(address -> (address instanceof Inet4Address) == (destination instanceof Inet4Address))
                .filter(address -> isExclusive(member, address))
                .findFirst();
    }

    /** Returns the member's best client endpoint: one that the other hosts reach, and IPv4 if possible. */
    ClientEndpoint clientEndpoint(CapturedMember member) {
        return clientEndpoints(member)
                .min(Comparator.comparing((ClientEndpoint e) -> e.address().isLoopbackAddress())
                        .thenComparing(e -> e.address() instanceof Inet6Address))
                .orElseThrow();
    }

    /** Returns /etc/hosts for a member's host. */
    String hostsFile(CapturedMember member) {
        Set<String> names = new LinkedHashSet<>();
        members.forEach(any -> names.addAll(any.host().names().keySet()));
        members.forEach(any -> names.add(any.host().hostname()));
        names.remove("localhost");
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n::1 ip6-localhost\n");
        for (String name : names) {
            resolve(member, name).forEach(address -> text.append(address.getHostAddress() + " " + name + "\n"));
        }
        return text.toString();
    }

    /** Returns every IPv4 address that production is known to use. */
    List<String> productionAddresses() {
        List<String> texts = new ArrayList<>();
        for (CapturedMember member : members) {
            ownAddresses(member).forEach(address -> texts.add(address.getHostAddress()));
            member.host().names().values().forEach(texts::addAll);
            member.tls().keyPairs().forEach(pair -> texts.addAll(pair.profile().ipAddresses()));
            member.host().variables().values().forEach(value -> texts.add(String.valueOf(value)));
            texts.add(member.host().inventoryName());
        }
        return texts.stream()
                .filter(text -> text.matches("\\d+(\\.\\d+){3}"))
                .distinct()
                .toList();
    }

    /** An advertised URL may be a load balancer's. The member is then reached at the host of its peer URL. */
    private Stream<ClientEndpoint> clientEndpoints(CapturedMember member) {
        List<MemberUrl> advertised = MemberUrl.parse(member.clientUrls());
        List<ClientEndpoint> direct = endpoints(member, advertised.stream()).toList();
        return direct.isEmpty()
                ? endpoints(
                        member,
                        advertised.stream()
                                .flatMap(url -> MemberUrl.parse(member.peerUrls()).stream()
                                        .map(peer -> url.at(peer.host()))))
                : direct.stream();
    }

    private Stream<ClientEndpoint> endpoints(CapturedMember member, Stream<MemberUrl> urls) {
        return urls.flatMap(url -> resolve(member, url.host()).stream()
                .filter(address -> address.isLoopbackAddress() || isExclusive(member, address))
                .map(address -> new ClientEndpoint(url, address)));
    }

    private boolean isExclusive(CapturedMember member, InetAddress address) {
        return ownAddresses(member).contains(address)
                && others(member).noneMatch(other -> ownAddresses(other).contains(address));
    }

    /** Uses every host's view, because a host may resolve its own name to a loopback address. */
    private List<InetAddress> peerAddresses(CapturedMember member) {
        return MemberUrl.parse(member.peerUrls()).stream()
                .flatMap(url -> literal(url.host()).map(Stream::of).orElseGet(() -> resolvedAnywhere(url.host())))
                .distinct()
                .toList();
    }

    /** Resolves a name as the member's host did, or else as the other hosts did, or else as a member's hostname. */
    private List<InetAddress> resolve(CapturedMember member, String name) {
        Optional<InetAddress> literal = name.equals("localhost") ? Optional.of(LOOPBACK) : literal(name);
        if (literal.isPresent()) {
            return List.of(literal.get().isAnyLocalAddress() ? LOOPBACK : literal.get());
        }
        List<InetAddress> addresses = resolvedOn(member, name).toList();
        if (addresses.isEmpty()) {
            addresses = resolvedAnywhere(name).distinct().toList();
        }
        if (addresses.isEmpty()) {
            addresses = members.stream()
                    .filter(any -> any.host().hostname().equals(name))
                    .flatMap(any -> peerAddresses(any).stream().limit(1))
                    .toList();
        }
        return addresses.isEmpty() && name.equals(member.host().hostname()) ? List.of(LOOPBACK) : addresses;
    }

    private Stream<InetAddress> resolvedAnywhere(String name) {
        return members.stream().flatMap(any -> resolvedOn(any, name)).filter(TwinTopology::isRoutable);
    }

    private static Stream<InetAddress> resolvedOn(CapturedMember member, String name) {
        return member.host().names().getOrDefault(name, List.of()).stream()
                .map(InetAddress::ofLiteral)
                .filter(address -> !address.isLinkLocalAddress());
    }

    private Stream<CapturedMember> others(CapturedMember member) {
        return members.stream().filter(other -> !other.name().equals(member.name()));
    }

    private static boolean isRoutable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isAnyLocalAddress() && !address.isLinkLocalAddress();
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
