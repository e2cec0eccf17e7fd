package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.clients.ClientCheck;
import dev.rappel.modules.etcd.cluster.clients.ClientFinder;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.MemberService;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.member.peer.PeerReachability;
import dev.rappel.modules.etcd.member.peer.PeerUrlUpdate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what would cut a member or a known client off when members move. */
record AddressCheck(
        ClusterState cluster, List<AddressMove> moves, MemberAccessByHost connections, ClientSettings clients) {
    private static final String RENEW =
            "issue certificates with etcd-issue-certificates.yml, and install them with etcd-renew-certificates.yml";

    UrlFindings findings() throws Failure, InterruptedException {
        boolean anyMoves = false;
        for (AddressMove move : moves) {
            anyMoves |= move.changesPeerUrls() || !move.options().isEmpty();
        }
        return Parallel.all(anyMoves ? moves : List.<AddressMove>of(), this::ofMember).stream()
                .reduce(UrlFindings.NONE, UrlFindings::and);
    }

    private UrlFindings ofMember(AddressMove move) throws Failure, InterruptedException {
        MemberUrls member = move.member();
        List<ClusterProblem> problems = new ArrayList<>();
        if (move.changesPeerUrls()) {
            member.entry()
                    .flatMap(entry -> PeerUrlUpdate.promotion(cluster, entry))
                    .ifPresent(problem -> problems.add(member.problem(problem.what(), problem.help())));
            ofReachability(move).ifPresent(problems::add);
        }
        ofCertificates(move).ifPresent(why -> problems.add(member.problem(why, RENEW)));
        boolean movesClients = !cluster.listed().isEmpty() && moves.stream().anyMatch(AddressMove::movesClients);
        Notices notices = Notices.NONE;
        for (DependentClient client : ClientFinder.on(member.host(), clients)) {
            ClientCheck check = check(client, member.host());
            problems.addAll(check.problems());
            if (movesClients) {
                notices = notices.and(check.changedSettings(clients));
            }
        }
        Optional<String> endpoint = connections.of(member.host()).endpoint();
        if (endpoint.isPresent() && move.closedListeners().contains(Endpoint.Url.parse(endpoint.get()))) {
            problems.add(member.problem(
                    "it would no longer listen at its etcd_endpoint", "unset etcd_endpoint for the move"));
        }
        return new UrlFindings(problems, notices);
    }

    private List<AddressMove> others(AddressMove move) {
        return moves.stream().filter(other -> !other.equals(move)).toList();
    }

    private Optional<ClusterProblem> ofReachability(AddressMove move) throws Failure, InterruptedException {
        List<String> urls = move.peerUrls().stream().map(Endpoint.Url::written).toList();
        for (AddressMove other : others(move)) {
            if (!Collections.disjoint(other.peerUrls(), move.peerUrls())
                    || !Collections.disjoint(other.member().peerUrls(), move.peerUrls())) {
                return Optional.of(move.member()
                        .problem(
                                "%s has or gets %s too".formatted(other.member().name(), urls.getFirst()),
                                "give each member its own etcd_address"));
            }
        }
        return Parallel.all(
                        others(move),
                        other -> PeerReachability.ofStopped(other.member().host(), urls)
                                .map(
                                        why -> move.member()
                                                .problem(
                                                        "%s cannot reach %s"
                                                                .formatted(
                                                                        other.member()
                                                                                .name(),
                                                                        why),
                                                        "add a route, or open the peer port for the new address in the firewall")))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> ofCertificates(AddressMove move) throws Failure, InterruptedException {
        MemberUrls member = move.member();
        Optional<String> problem = uncovered(
                member.certificate(""),
                withOfferedTls(move.urlsAfter(MemberUrls.ADVERTISE_CLIENTS), move.urlsAfter(MemberUrls.LISTEN_CLIENTS)),
                withOfferedTls(member.urls(MemberUrls.ADVERTISE_CLIENTS), member.urls(MemberUrls.LISTEN_CLIENTS)));
        if (problem.isEmpty()) {
            problem = uncovered(member.certificate("peer-"), move.peerUrls(), member.peerUrls());
        }
        Optional<MemberCertificate> dialing =
                member.certificate(member.has("peer-client-cert-file") ? "peer-client-" : "peer-");
        for (AddressMove other : others(move)) {
            MemberUrls peer = other.member();
            Optional<TlsFile> cas = peer.pem("peer-trusted-ca-file");
            boolean verifiesSource = cas.isPresent()
                    && other.peerUrls().getFirst().tls()
                    && Stream.of("", "experimental-")
                            .noneMatch(prefix ->
                                    EtcdOptions.isOn(peer.value(prefix + "peer-skip-client-san-verification")));
            // The route to a peer's new address may select another source address.
            if (problem.isEmpty() && dialing.isPresent() && verifiesSource && other.changesPeerUrls()) {
                problem = dialing.get()
                        .problemAsPeer(
                                member.host(),
                                peer.host(),
                                other.peerUrls().getFirst().host(),
                                cas.get().cas())
                        .map(why -> dialing.get().certificate().name() + " " + why);
            }
        }
        return problem;
    }

    /** Until plain HTTP is closed, a member offers TLS without advertising it. */
    private static List<Endpoint.Url> withOfferedTls(List<Endpoint.Url> advertised, List<Endpoint.Url> listeners) {
        return advertised.stream()
                .map(url -> MemberUrls.serves(listeners, List.of(url.withTls())) ? url.withTls() : url)
                .toList();
    }

    private static Optional<String> uncovered(
            Optional<MemberCertificate> certificate, List<Endpoint.Url> after, List<Endpoint.Url> before)
            throws Failure {
        List<String> names = after.stream()
                .filter(url -> url.tls() && !before.contains(url))
                .map(Endpoint.Url::host)
                .toList();
        return certificate.isEmpty() || names.isEmpty()
                ? Optional.empty()
                : certificate
                        .get()
                        .problem(List.of(), names, false)
                        .map(why -> certificate.get().certificate().name() + " " + why);
    }

    /** An endpoint that leads to no member, such as a proxy's, is taken to stay. */
    private ClientCheck check(DependentClient client, HostAccess from) throws Failure, InterruptedException {
        // Only a client with a user can be affected by authentication, or fail to start without it.
        MemberService before = MemberService.OPEN
                .withVersion(cluster.answered().stream()
                        .findFirst()
                        .flatMap(member -> VersionNumber.parse(member.status().version())))
                .with(MemberService.Feature.AUTHENTICATION, client.login().isPresent() && mayHaveAuthentication(from));
        List<ClientCheck.Route> routes = new ArrayList<>();
        for (Endpoint.Url endpoint : client.endpoints()) {
            routes.add(new ClientCheck.Route(endpoint, before, isLost(endpoint, from) ? MemberService.GONE : before));
        }
        return new ClientCheck(client, routes);
    }

    private boolean mayHaveAuthentication(HostAccess via) throws Failure, InterruptedException {
        if (cluster.healthyVoters().isEmpty()) {
            return true;
        }
        try (EtcdClient rpc = new Etcd(cluster.voterHost(via), connections).client()) {
            return rpc.authStatus() != AuthStatus.OFF;
        }
    }

    private boolean isLost(Endpoint.Url endpoint, HostAccess from) throws Failure, InterruptedException {
        List<String> addresses = HostRoute.to(from, endpoint.host()).stream()
                .map(HostRoute::address)
                .toList();
        for (AddressMove move : moves) {
            List<Endpoint.Url> after = move.urlsAfter(MemberUrls.LISTEN_CLIENTS);
            // A member that listens on all addresses still answers at its old one, but only until that is removed.
            boolean isAbandoned = move.member().urls(MemberUrls.ADVERTISE_CLIENTS).stream()
                            .anyMatch(url -> url.host().equals(endpoint.host()) && url.port() == endpoint.port())
                    && move.urlsAfter(MemberUrls.ADVERTISE_CLIENTS).stream()
                            .noneMatch(url -> url.host().equals(endpoint.host()));
            Predicate<Endpoint.Url> listens = url -> url.port() == endpoint.port() && addresses.contains(url.host());
            if (after.stream().noneMatch(listens)
                    && (isAbandoned || move.closedListeners().stream().anyMatch(listens))) {
                return true;
            }
        }
        return false;
    }
}
