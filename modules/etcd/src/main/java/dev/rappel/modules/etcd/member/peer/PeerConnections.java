package dev.rappel.modules.etcd.member.peer;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.RunningTls;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.tls.TlsSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies that new peer connections can be opened to and from one member.
 *
 * <p>Health checks cannot detect such failures, because established connections survive a bad certificate, and raft
 * works as long as either of two members can connect to the other. Each direction is therefore probed from the
 * connecting member's host, with that member's certificate. If no peer's host is in the play, the probes run from the
 * member's own host instead. Only connections with healthy peers are checked.
 */
public final class PeerConnections {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** A directed connection between two members, identified by their IDs. */
    record Link(long from, long to) {}

    /**
     * @param problem empty if the connection works
     * @param refusedMember the member whose certificate was refused, if that is the problem
     */
    record Outcome(Link link, Optional<String> problem, Optional<Long> refusedMember) {}

    private final MemberAccessByHost connections;
    private final ClusterState state;
    private final List<Link> links;

    /** The probes that ran while the connections to verify were being selected. */
    private final List<Outcome> probed;

    private PeerConnections(
            MemberAccessByHost connections, ClusterState state, List<Link> links, List<Outcome> probed) {
        this.probed = probed;
        this.connections = connections;
        this.state = state;
        this.links = links;
    }

    /**
     * Returns all connections between the host's member and its healthy peers. A new member needs
     * all of them.
     */
    public static PeerConnections all(Etcd etcd, ClusterState state) {
        List<Link> links = new ArrayList<>();
        state.on(etcd.host().name()).map(self -> self.status().id()).ifPresent(self -> {
            for (ListedMember peer : state.listed()) {
                if (peer.id() != self && isHealthy(state, peer.id())) {
                    links.add(new Link(self, peer.id()));
                    if (hostOf(etcd.host(), state, peer.id()).isPresent()) {
                        links.add(new Link(peer.id(), self));
                    }
                }
            }
            if (!links.isEmpty() && links.stream().noneMatch(link -> link.to() == self)) {
                links.add(new Link(self, self));
            }
        });
        return new PeerConnections(etcd.connections(), state, links, List.of());
    }

    /**
     * Returns the subset of {@link #all} that works now. Call it before a change, and {@link
     * #verify} after.
     */
    public static PeerConnections working(Etcd etcd, ClusterState state) throws Failure, InterruptedException {
        PeerConnections all = all(etcd, state);
        List<Outcome> outcomes = all.probe(etcd.host(), all.links);
        return new PeerConnections(
                etcd.connections(),
                state,
                outcomes.stream()
                        .filter(outcome -> outcome.problem().isEmpty())
                        .map(Outcome::link)
                        .toList(),
                outcomes);
    }

    /**
     * Like {@link #working}, but includes the broken connections that the restart must repair: those that isolate the
     * member, and those that fail only because its certificate was replaced after it started. The established
     * connections still work, but a restart would close them.
     */
    public static PeerConnections beforeRestart(Etcd etcd, ClusterState state) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        PeerConnections working = working(etcd, state);
        if (broken(working.probed).isEmpty()) {
            return working;
        }
        long self = state.on(host.name()).orElseThrow().status().id();
        List<Outcome> mesh = working.mesh(host);
        Set<Link> links = new LinkedHashSet<>(working.links);
        links.addAll(PeerIsolation.linksToRepair(self, mesh));
        List<Link> ownCertificate = working.probed.stream()
                .filter(outcome -> outcome.refusedMember().equals(Optional.of(self)))
                .map(Outcome::link)
                .filter(link -> link.from() != link.to())
                .toList();
        if (!ownCertificate.isEmpty()
                && RunningTls.isPeerCertificateNewerThanProcess(
                        host, etcd.access().unit())) {
            links.addAll(ownCertificate);
        }
        return new PeerConnections(etcd.connections(), state, List.copyOf(links), mesh);
    }

    /**
     * Returns the connections that isolate a voter that has just been started, for which there is no earlier state to
     * compare with. Returns none if the cluster needs its vote, because a failed start is rolled back by a stop.
     */
    public static PeerConnections afterStart(Etcd etcd, ClusterState state) throws Failure, InterruptedException {
        Optional<Long> voter = state.on(etcd.host().name())
                .map(MemberReport.Answered::status)
                .filter(status -> !status.learner())
                .map(MemberStatus::id);
        List<Link> links = List.of();
        if (voter.isPresent()) {
            long self = voter.get();
            List<Outcome> mesh = working(etcd, state).mesh(etcd.host());
            long others = state.voters().stream()
                    .map(ListedMember::id)
                    .filter(id -> id != self
                            && isHealthy(state, id)
                            && PeerIsolation.evidence(id, mesh).isEmpty())
                    .count();
            if (others >= state.quorum()) {
                links = PeerIsolation.linksToRepair(self, mesh);
            }
        }
        return new PeerConnections(etcd.connections(), state, links, List.of());
    }

    /** Returns one problem for each {@linkplain PeerIsolation isolated} voter of the cluster. */
    public static List<ClusterProblem> isolatedVoters(Etcd etcd, ClusterState state)
            throws Failure, InterruptedException {
        List<HostAccess> voters = state.voters(etcd.host().partitionHosts());
        return voters.isEmpty()
                ? List.of()
                : List.copyOf(working(etcd.on(voters.getFirst()), state)
                        .isolated(etcd.host())
                        .values());
    }

    /**
     * Returns the isolated voters among the peers of the host's member. Returns none if that member is itself
     * isolated, because restarting it may fix the problem and two isolated members must not block each other.
     */
    public List<ClusterProblem> isolatedPeers(HostAccess host) throws Failure, InterruptedException {
        Map<Long, ClusterProblem> isolated = isolated(host);
        return state.on(host.name())
                        .filter(self -> isolated.containsKey(self.status().id()))
                        .isPresent()
                ? List.of()
                : List.copyOf(isolated.values());
    }

    /**
     * Returns the outcomes of all connections between healthy members, probing only those not probed yet. Returns none
     * if no probe has failed so far, because an isolated member has a broken connection with every peer.
     */
    private List<Outcome> mesh(HostAccess host) throws Failure, InterruptedException {
        if (broken(probed).isEmpty()) {
            return List.of();
        }
        List<Long> healthy = state.listed().stream()
                .map(ListedMember::id)
                .filter(id -> isHealthy(state, id))
                .toList();
        List<Long> callers = healthy.stream()
                .filter(id -> hostOf(host, state, id).isPresent())
                .toList();
        List<Link> mesh = callers.stream()
                .flatMap(from -> healthy.stream().map(to -> new Link(from, to)))
                .filter(link -> link.from() != link.to() || callers.size() == 1)
                .toList();
        Map<Link, Outcome> outcomes = new HashMap<>();
        probed.forEach(outcome -> outcomes.put(outcome.link(), outcome));
        probe(host, mesh.stream().filter(link -> !outcomes.containsKey(link)).toList())
                .forEach(outcome -> outcomes.put(outcome.link(), outcome));
        return mesh.stream()
                .flatMap(link -> Stream.ofNullable(outcomes.get(link)))
                .toList();
    }

    /** Returns the isolated members by ID. */
    private Map<Long, ClusterProblem> isolated(HostAccess host) throws Failure, InterruptedException {
        List<Outcome> outcomes = mesh(host);
        Map<Long, ClusterProblem> isolated = new LinkedHashMap<>();
        for (ListedMember voter : state.voters()) {
            List<Outcome> evidence = PeerIsolation.evidence(voter.id(), outcomes);
            if (!evidence.isEmpty()) {
                String name = state.name(voter.id());
                isolated.put(
                        voter.id(),
                        new ClusterProblem(
                                name,
                                "the member is serving, but new peer connections fail (" + describe(evidence) + ")",
                                "repair this member first: " + help(host)));
            }
        }
        return isolated;
    }

    private String help(HostAccess host) throws Failure, InterruptedException {
        return "check its peer certificates, peer-crl-file, listen-peer-urls and the firewall; the rejecting member logs the reason: "
                + MemberConnector.controls(new Etcd(host, connections)).log()
                + " | grep 'rejected connection'";
    }

    /** Whether each connection was probed, and works. */
    public boolean allWork(HostAccess host) throws Failure, InterruptedException {
        List<Outcome> outcomes = probe(host, links);
        return outcomes.size() == links.size() && broken(outcomes).isEmpty();
    }

    /**
     * Waits until the connections work; a broken one is tried at least twice.
     *
     * @throws Failure of kind FAILED if one is still broken after the timeout
     */
    public void verify(HostAccess host, Duration timeout) throws Failure, InterruptedException {
        verify(host, timeout, () -> new Etcd(host, connections).survey(Scope.CLUSTER, Wait.BRIEF));
    }

    public void verify(HostAccess host, Duration timeout, ClusterQuery.StateQuery survey)
            throws Failure, InterruptedException {
        Countdown time = new Countdown(host, timeout);
        List<Outcome> broken = broken(probe(host, links));
        while (!broken.isEmpty()) {
            host.reportProgress("waiting for peer connections " + time + ": " + describe(broken));
            host.pause(RETRY_INTERVAL);
            List<Outcome> again =
                    broken(probe(host, broken.stream().map(Outcome::link).toList()));
            broken = again.isEmpty() ? again : withHealthyPeers(host, survey.query(), again);
            if (!broken.isEmpty() && time.isOver()) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                "etcd on " + host.name() + " cannot establish new connections with its peers")
                        .why(describe(broken))
                        .help(help(host));
            }
        }
    }

    /** Drops the connections whose peer has become unhealthy or changed its URL since they were last seen working. */
    private List<Outcome> withHealthyPeers(HostAccess host, ClusterState now, List<Outcome> broken) {
        long self = state.on(host.name()).orElseThrow().status().id();
        return broken.stream()
                .filter(outcome -> Stream.of(
                                outcome.link().from(), outcome.link().to())
                        .allMatch(id -> id == self || isHealthy(now, id)))
                .filter(outcome -> now.peerUrls(outcome.link().to())
                        .equals(state.peerUrls(outcome.link().to())))
                .toList();
    }

    /** Probes the given connections, omitting those that cannot be probed. */
    private List<Outcome> probe(HostAccess host, List<Link> wanted) throws Failure, InterruptedException {
        List<Long> callers = wanted.stream().map(Link::from).distinct().toList();
        return Parallel.all(callers, id -> {
                    HostAccess caller = hostOf(host, state, id).orElseThrow();
                    try {
                        return probeFrom(
                                caller,
                                wanted.stream()
                                        .filter(link -> link.from() == id)
                                        .toList());
                    } catch (Failure failure) {
                        if (failure.is(PortReason.NO_SESSION)
                                || (failure.kind() == Failure.Kind.UNREACHABLE
                                        && caller.name().equals(host.name()))) {
                            throw failure;
                        }
                        return List.<Outcome>of();
                    }
                })
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Outcome> probeFrom(HostAccess caller, List<Link> outgoing) throws Failure, InterruptedException {
        boolean usesTls = outgoing.stream()
                .flatMap(link -> state.peerUrls(link.to()).stream())
                .anyMatch(url -> url.startsWith("https:"));
        String unit = connections.of(caller).unit();
        try (Parallel.Pending<TlsSettings> tls = Parallel.start(() -> tlsSettings(caller, unit, usesTls))) {
            List<Optional<Outcome>> outcomes = Parallel.all(outgoing, link -> probeLink(caller, link, tls::get));
            var _ = tls.get(); // a caller without a process proves nothing, even about a closed port
            return outcomes.stream().flatMap(Optional::stream).toList();
        }
    }

    private Optional<Outcome> probeLink(HostAccess caller, Link link, Parallel.Piece<TlsSettings> tls)
            throws Failure, InterruptedException {
        Optional<String> problem = Optional.empty();
        Optional<Long> refused = Optional.empty();
        for (String url : state.peerUrls(link.to())) {
            switch (PeerProbe.run(caller, Endpoint.Url.parse(url), tls)) {
                case PeerProbe.Accepted _ -> {
                    return Optional.of(new Outcome(link, Optional.empty(), Optional.empty()));
                }
                case PeerProbe.Forbidden _ -> {
                    return Optional.empty();
                }
                case PeerProbe.Refused(PeerHandshake.Refusal refusal) -> {
                    problem = Optional.of(refusal.why());
                    refused = Optional.of(refusal.who() == PeerHandshake.Refused.THIS_ONE ? link.from() : link.to());
                }
                case PeerProbe.NoAnswer(String why) -> problem = Optional.of(why);
            }
        }
        return Optional.of(new Outcome(link, problem, refused));
    }

    /** Returns the settings with which the unit's member connects to its peers. */
    static TlsSettings tlsSettings(HostAccess host, String unit, boolean usesTls) throws Failure, InterruptedException {
        return PeerHandshake.tlsSettings(usesTls ? dialing(host, unit) : Optional.empty());
    }

    /** A CA file that is unusable now is not the one that the member has loaded, so the probe verifies nothing then. */
    private static Optional<PeerHandshake> dialing(HostAccess host, String unit) throws Failure, InterruptedException {
        MemberTls tls = RunningTls.forDialingPeers(host, unit);
        for (TlsFault fault : tls.faults(TlsFault.Kind.UNUSABLE, Instant.now())) {
            if (!fault.isOfCaFile()) {
                throw fault.toFailure();
            }
        }
        return PeerHandshake.of(tls, TlsRole.DIALS_PEERS);
    }

    private static List<Outcome> broken(List<Outcome> outcomes) {
        return outcomes.stream()
                .filter(outcome -> outcome.problem().isPresent())
                .toList();
    }

    /** Names each cause once, with the connections that it affects. */
    private String describe(List<Outcome> broken) {
        return broken.stream()
                .collect(Collectors.groupingBy(
                        outcome -> outcome.problem().orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                outcome -> state.name(outcome.link().from())
                                        + " → "
                                        + state.name(outcome.link().to()),
                                Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(cause -> cause.getValue() + ": " + cause.getKey())
                .collect(Collectors.joining("; "));
    }

    private static boolean isHealthy(ClusterState state, long id) {
        return state.byId(id).filter(MemberReport.Answered::isHealthy).isPresent();
    }

    private static Optional<HostAccess> hostOf(HostAccess host, ClusterState state, long id) {
        return state.byId(id)
                .flatMap(report -> Stream.concat(Stream.of(host), host.partitionHosts().stream())
                        .filter(candidate -> candidate.name().equals(report.host()))
                        .findFirst());
    }
}
