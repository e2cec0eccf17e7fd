package dev.rappel.modules.etcd.urls;

import static dev.rappel.modules.tls.CertificateChainCheck.CLIENT_AUTH;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.certificates.MemberCertificate;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.CommonName;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.config.EtcdOptions;
import dev.rappel.modules.etcd.host.peer.PeerUrlUpdate;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.version.EtcdVersions;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Finds what would cut a member or a known client off while TLS is enabled.
 *
 * @param closes whether this run closes plain HTTP
 */
record TlsCheck(
        ClusterState cluster,
        SequencedMap<MemberUrls, TlsSteps> steps,
        boolean closes,
        MemberAccessByHost connections,
        ClientSettings clients) {
    private static final String RECONFIGURE =
            "give it https:// endpoints, ca.pem and a client certificate first, and restart it";
    private static final String REISSUE = "issue it with etcd-issue-certificates.yml";

    /** Returns what rules the member out, whatever its certificates are. */
    static Optional<ClusterProblem> ofSetup(MemberUrls member, boolean closes) throws Failure {
        for (String option : List.of("auto-tls", "peer-auto-tls")) {
            if (member.member().option(option).filter(EtcdOptions::isOn).isPresent()) {
                return Optional.of(member.problem(
                        "it uses " + option + ", whose self-signed certificates no CA can verify",
                        "replace that option with certificates by hand"));
            }
        }
        Optional<VersionNumber> racy = member.member().installed().filter(EtcdVersions.SHARED_PORT_RACE::includes);
        if (racy.isPresent() && !TlsSteps.offersTls(member)) {
            return Optional.of(member.problem(
                    "etcd %s may lock plain clients out when it offers TLS on their port"
                            .formatted(racy.get().written()),
                    "first install 3.4.25, 3.5.8 or a later patch with etcd-patch.yml"));
        }
        return closes && !TlsSteps.offersTls(member)
                ? Optional.of(member.problem(
                        "it does not offer TLS yet, so all its clients use plain HTTP",
                        "run the playbook without etcd_require_tls first"))
                : Optional.empty();
    }

    List<ClusterProblem> problems() throws Failure, InterruptedException {
        return Parallel.all(List.copyOf(steps.keySet()), this::ofMember).stream()
                .flatMap(List::stream)
                .toList();
    }

    private TlsSteps stepsOf(MemberUrls member) {
        return Objects.requireNonNull(steps.get(member));
    }

    private List<ClusterProblem> ofMember(MemberUrls member) throws Failure, InterruptedException {
        List<ClusterProblem> problems = new ArrayList<>();
        if (steps.values().stream().allMatch(TlsSteps::isEmpty)) {
            return problems;
        }
        member.entry()
                .filter(_ -> !stepsOf(member).peerUrls().isEmpty())
                .flatMap(entry -> PeerUrlUpdate.promotion(cluster, entry))
                .ifPresent(problem -> problems.add(member.problem(problem.what(), problem.help())));
        for (MemberCertificate.Side side : MemberCertificate.Side.values()) {
            ofCertificate(member, side).ifPresent(problems::add);
        }
        for (DependentClient client : closes ? DependentClient.on(member.host()) : List.<DependentClient>of()) {
            ofClient(member, client).or(() -> clients.unknownSettings(client)).ifPresent(problems::add);
        }
        Optional<String> endpoint = connections.of(member.host()).endpoint();
        if (closes && endpoint.isPresent()) {
            Endpoint.Url url = Endpoint.Url.parse(endpoint.get());
            if (!url.tls() && member.isReachedAt(url, member.host())) {
                problems.add(member.problem(
                        "its etcd_endpoint uses plain HTTP, so Rappel would be locked out",
                        "change etcd_endpoint to https://, or unset it"));
            }
        }
        return problems;
    }

    private Optional<ClusterProblem> ofCertificate(MemberUrls member, MemberCertificate.Side side)
            throws Failure, InterruptedException {
        TlsSteps own = stepsOf(member);
        Optional<PemReader> file = own.pem(member, side.option("cert-file"));
        Optional<PemReader> key = own.pem(member, side.option("key-file"));
        if (file.isEmpty() || key.isEmpty()) {
            return Optional.of(member.problem(
                    "its %s or its key does not exist".formatted(side.option("cert-file")), "restore the files"));
        }
        MemberCertificate certificate = new MemberCertificate(file.get(), key.get());
        Optional<String> problem =
                side == MemberCertificate.Side.PEER ? asPeer(member, certificate) : asServer(member, certificate);
        return problem.map(why -> member.problem(
                file.get().name() + " " + why,
                member.has(side.option("cert-file"))
                        ? REISSUE + ", and install it with etcd-renew-certificates.yml"
                        : REISSUE));
    }

    private Optional<String> asServer(MemberUrls member, MemberCertificate certificate)
            throws Failure, InterruptedException {
        // Clients of an existing TLS listener may use other names than the advertised ones.
        boolean offers = TlsSteps.offersTls(member);
        List<String> names = member.urls(MemberUrls.ADVERTISE_CLIENTS).stream()
                .filter(url -> !offers || (closes && !url.tls() && !Endpoint.isLocal(url.host())))
                .map(Endpoint.Url::host)
                .filter(name -> !name.matches("[0:.]+"))
                .toList();
        // Once it requires client certificates, its own HTTP gateway and Rappel log in with this one.
        boolean logsIn = stepsOf(member).requireTls().containsKey("trusted-ca-file") && !member.has("client-cert-file");
        return certificate.problem(logsIn ? stepsOf(member).cas(member, "trusted-ca-file") : List.of(), names, logsIn);
    }

    private Optional<String> asPeer(MemberUrls member, MemberCertificate certificate)
            throws Failure, InterruptedException {
        boolean dials = !member.has("peer-client-cert-file");
        Optional<String> problem = certificate.problem(
                List.of(), member.peerUrls().stream().map(Endpoint.Url::host).toList(), dials);
        for (MemberUrls peer : steps.keySet()) {
            if (problem.isEmpty() && dials && !peer.equals(member)) {
                problem = certificate.problemAsPeer(
                        member.host(),
                        peer.host(),
                        peer.peerUrls().getFirst().host(),
                        stepsOf(peer).cas(peer, "peer-trusted-ca-file"));
            }
        }
        return problem;
    }

    private Optional<ClusterProblem> ofClient(MemberUrls on, DependentClient client)
            throws Failure, InterruptedException {
        for (Endpoint.Url endpoint : client.endpoints()) {
            for (MemberUrls member : steps.keySet()) {
                if (stepsOf(member).requireTls().isEmpty() || !member.isReachedAt(endpoint, on.host())) {
                    continue;
                }
                Optional<ClusterProblem> problem = atEndpoint(on, client, endpoint, member);
                if (problem.isPresent()) {
                    return problem;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<ClusterProblem> atEndpoint(
            MemberUrls on, DependentClient client, Endpoint.Url endpoint, MemberUrls member)
            throws Failure, InterruptedException {
        if (!endpoint.tls()) {
            return lockedOut(client, "it uses " + endpoint.written(), RECONFIGURE);
        } else if (client.certificate().isEmpty()) {
            return lockedOut(client, "it has no client certificate", RECONFIGURE);
        }
        Optional<PemReader> file = on.pemAt(client.certificate().get());
        if (file.isEmpty()) {
            return Optional.empty(); // It may exist only in the client's container.
        }
        List<X509Certificate> chain = file.get().certificates();
        if (!CertificateChainCheck.of(chain, stepsOf(member).cas(member, "trusted-ca-file"), CLIENT_AUTH)) {
            return lockedOut(
                    client,
                    file.get().name() + " is signed by another CA, has expired, or is not valid for clients",
                    RECONFIGURE);
        }
        return !client.usage().grpc()
                        && !CommonName.of(chain.getFirst().getSubjectX500Principal())
                                .isEmpty()
                        && hasAuthentication(member)
                ? lockedOut(
                        client,
                        file.get().name()
                                + " has a common name, which etcd's HTTP gateway rejects while authentication is enabled",
                        "give it a client certificate without a common name")
                : Optional.empty();
    }

    private boolean hasAuthentication(MemberUrls member) throws Failure, InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(cluster.voterHost(member.host()), connections)) {
            return rpc.authStatus() == AuthStatus.ON;
        }
    }

    private static Optional<ClusterProblem> lockedOut(DependentClient client, String why, String help) {
        return Optional.of(new ClusterProblem(client.toString(), "would be locked out: " + why, help));
    }
}
