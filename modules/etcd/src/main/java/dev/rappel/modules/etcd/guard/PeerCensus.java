package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ConfiguredMember;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.PeerListener;
import dev.rappel.modules.etcd.member.peer.PeerMemberList;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The state of a member's peers, determined without the etcd API: from their units or, for hosts
 * outside the play, from whether their peer port accepts connections.
 *
 * @param active the peers that are running
 * @param stopped the peers that are known to be down
 * @param unknown the peers that could not be checked
 * @param identified false if the member may have peers, but none could be identified
 */
record PeerCensus(List<String> active, List<String> stopped, List<String> unknown, boolean identified) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration MEMBER_LIST_LIFETIME = Duration.ofMinutes(2);

    enum Presence {
        ACTIVE,
        STOPPED,
        UNKNOWN,
        NO_MEMBER
    }

    PeerCensus(List<String> active, List<String> stopped, List<String> unknown) {
        this(active, stopped, unknown, true);
    }

    /**
     * Checks the peers in the member list, which comes from {@code state}, the member's peer port or its database.
     * Without a list, as before a member's first start has ended, falls back to the hosts of the play and {@code
     * initial-cluster}, which may both be incomplete.
     */
    static PeerCensus take(Etcd etcd, ClusterState state) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        String unit = etcd.access().unit();
        Optional<List<ListedMember>> listed = state.on(host.name())
                .filter(_ -> !state.listed().isEmpty())
                .map(self -> state.listed().stream()
                        .filter(member -> member.id() != self.status().id())
                        .toList());
        if (listed.isEmpty()) {
            listed = listedByPeerPort(host, unit);
        }
        if (listed.isEmpty()) {
            listed = storedPeers(etcd);
        }
        if (listed.isPresent()) {
            PeerCensus byPort = ofVoters(host, listed.get());
            PeerCensus byUnit = ofPlay(etcd);
            // A member that is still starting already accepts connections.
            return byUnit.size() == byPort.size()
                            && byUnit.active().size() <= byPort.active().size()
                    ? byUnit
                    : byPort;
        }
        List<String> urls = ConfiguredMember.read(host, unit)
                .map(ConfiguredMember::peerUrls)
                .orElse(List.of());
        if (urls.isEmpty() && MemberSockets.proveNoPeers(host, unit)) {
            return new PeerCensus(List.of(), List.of(), List.of());
        }
        PeerCensus byUnit = ofPlay(etcd);
        if (urls.size() >= byUnit.size()) { // the play lacks a host for a configured peer
            return of(urls, Parallel.all(urls, url -> port(host, url)));
        }
        return byUnit.size() > 1 ? byUnit : new PeerCensus(List.of(), List.of(), List.of(), false);
    }

    /** Shares the answer, because a member that hangs makes each attempt last until its timeouts. */
    static Optional<List<ListedMember>> listedByPeerPort(HostAccess host, String unit)
            throws Failure, InterruptedException {
        return host.share(
                List.of(PeerMemberList.class, host.name(), unit),
                MEMBER_LIST_LIFETIME,
                () -> PeerMemberList.peersOf(host, unit));
    }

    private static Optional<List<ListedMember>> storedPeers(Etcd etcd) throws Failure, InterruptedException {
        try {
            List<ListedMember> members = HostDatabase.read(
                            etcd.host(), MemberConnector.dataDir(etcd) + "/member/snap/db", BackendSummary::read)
                    .map(BackendSummary::members)
                    .orElse(List.of());
            return PeerListener.of(etcd.host(), etcd.access().unit())
                    .entryIn(members)
                    .map(self -> members.stream()
                            .filter(member -> !member.equals(self))
                            .toList());
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
    }

    private static PeerCensus ofPlay(Etcd etcd) throws Failure, InterruptedException {
        List<HostAccess> others = etcd.host().partitionHosts().stream()
                .filter(other -> !other.name().equals(etcd.host().name()))
                .toList();
        return of(
                others.stream().map(HostAccess::name).toList(),
                Parallel.all(
                        others, other -> unit(other, etcd.on(other).access().unit())));
    }

    private static PeerCensus ofVoters(HostAccess host, List<ListedMember> peers) throws Failure, InterruptedException {
        List<ListedMember> voters =
                peers.stream().filter(peer -> !peer.learner()).toList();
        return of(
                voters.stream()
                        .map(voter -> voter.name().isEmpty() ? MemberStatus.hex(voter.id()) : voter.name())
                        .toList(),
                Parallel.all(voters, voter -> anyPort(host, voter.peerUrls())));
    }

    private static Presence anyPort(HostAccess from, List<String> urls) throws InterruptedException {
        Presence presence = Presence.UNKNOWN;
        for (int i = 0; i < urls.size() && presence != Presence.ACTIVE; i++) {
            presence = port(from, urls.get(i));
        }
        return presence;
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
            return HostMembers.query(host, unit)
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
            return connect(from, url);
        } catch (Failure failure) {
            return failure.is(PortReason.CONNECTION_REFUSED) ? Presence.STOPPED : Presence.UNKNOWN;
        }
    }

    /** Whether a port accepts a connection. Waits only briefly for one that has been silent. */
    static boolean isOpenBriefly(HostAccess from, String url) throws InterruptedException {
        try {
            return from.silences().ask(url, () -> connect(from, url)) == Presence.ACTIVE;
        } catch (Failure closedOrSilent) {
            return false;
        }
    }

    private static Presence connect(HostAccess from, String url) throws Failure, InterruptedException {
        Endpoint.Url address = Endpoint.Url.parse(url);
        try {
            from.connect(address.host(), address.port(), CONNECT_TIMEOUT).close();
        } catch (IOException closing) {
            // The port has accepted the connection.
        }
        return Presence.ACTIVE;
    }

    Set<String> names() {
        return Stream.of(active, stopped, unknown).flatMap(List::stream).collect(Collectors.toSet());
    }

    /** The size of the cluster, including the member itself. */
    int size() {
        return active.size() + stopped.size() + unknown.size() + 1;
    }

    /** Whether so many members are known to be down that no quorum can exist. */
    boolean provesNoQuorum(boolean selfActive) {
        return !Majority.isReached(size() - stopped.size() - (selfActive ? 0 : 1), size());
    }
}
