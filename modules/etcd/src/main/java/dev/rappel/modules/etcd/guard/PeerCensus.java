package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ConfiguredMember;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.rpc.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The state of a member's peers, determined without the etcd API: from their units or, for hosts
 * outside the play, from whether their peer port accepts connections.
 *
 * @param active the peers that are running
 * @param stopped the peers that are known to be down
 * @param unknown the peers that could not be checked
 */
record PeerCensus(List<String> active, List<String> stopped, List<String> unknown) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    enum Presence {
        ACTIVE,
        STOPPED,
        UNKNOWN,
        NO_MEMBER
    }

    static PeerCensus take(HostAccess host, MemberAccessByHost connections) throws Failure, InterruptedException {
        List<HostAccess> others = host.partitionHosts().stream()
                .filter(other -> !other.name().equals(host.name()))
                .toList();
        PeerCensus byUnit = of(
                others.stream().map(HostAccess::name).toList(),
                Parallel.all(others, other -> unit(other, connections.of(other).unit())));
        List<String> urls = ConfiguredMember.read(host, connections.of(host).unit())
                .map(ConfiguredMember::peerUrls)
                .orElse(List.of());
        if (urls.size() < byUnit.size()) { // the play has a host for every configured peer
            return byUnit;
        }
        return of(urls, Parallel.all(urls, url -> port(host, url)));
    }

    private static PeerCensus of(List<String> names, List<Presence> presence) {
        Function<Presence, List<String>> with = wanted -> IntStream.range(0, names.size())
                .filter(i -> presence.get(i) == wanted)
                .mapToObj(names::get)
                .toList();
        return new PeerCensus(with.apply(Presence.ACTIVE), with.apply(Presence.STOPPED), with.apply(Presence.UNKNOWN));
    }

    private static Presence unit(HostAccess host, String unit) throws InterruptedException {
        try {
            return HostMembers.query(host, unit, List.of())
                    .find(unit)
                    .map(member -> member.state() == HostMembers.State.ACTIVE ? Presence.ACTIVE : Presence.STOPPED)
                    .orElse(Presence.NO_MEMBER);
        } catch (Failure unreachable) {
            return Presence.UNKNOWN;
        }
    }

    /** Probes the port of a URL from a host. */
    static Presence port(HostAccess from, String url) throws InterruptedException {
        try {
            Endpoint.Url address = Endpoint.Url.parse(url);
            from.connect(address.host(), address.port(), CONNECT_TIMEOUT).close();
            return Presence.ACTIVE;
        } catch (Failure failure) {
            return failure.is(PortReason.CONNECTION_REFUSED) ? Presence.STOPPED : Presence.UNKNOWN;
        } catch (IOException closing) {
            return Presence.ACTIVE;
        }
    }

    /** The size of the cluster, including the member itself. */
    int size() {
        return active.size() + stopped.size() + unknown.size() + 1;
    }

    /** Whether so many members are known to be down that no quorum can exist. */
    boolean provesNoQuorum(boolean selfActive) {
        return size() - stopped.size() - (selfActive ? 0 : 1) < size() / 2 + 1;
    }
}
