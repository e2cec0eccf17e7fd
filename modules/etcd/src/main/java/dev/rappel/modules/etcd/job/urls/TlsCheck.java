package dev.rappel.modules.etcd.job.urls;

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
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.clients.ClientCheck;
import dev.rappel.modules.etcd.cluster.clients.ClientFinder;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.modules.etcd.cluster.clients.ClusterChange;
import dev.rappel.modules.etcd.cluster.clients.DependentClient;
import dev.rappel.modules.etcd.cluster.clients.MemberService;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.member.peer.PeerUrlUpdate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    UrlFindings findings() throws Failure, InterruptedException {
        return Parallel.all(List.copyOf(steps.keySet()), this::ofMember).stream()
                .reduce(UrlFindings.NONE, UrlFindings::and);
    }

    private TlsSteps stepsOf(MemberUrls member) {
        return Objects.requireNonNull(steps.get(member));
    }

    private UrlFindings ofMember(MemberUrls member) throws Failure, InterruptedException {
        if (steps.values().stream().allMatch(TlsSteps::isEmpty)) {
            return UrlFindings.NONE;
        }
        List<ClusterProblem> problems = new ArrayList<>();
        Notices notices = Notices.NONE;
        member.entry()
                .filter(_ -> !stepsOf(member).peerUrls().isEmpty())
                .flatMap(entry -> PeerUrlUpdate.promotion(cluster, entry))
                .ifPresent(problem -> problems.add(member.problem(problem.what(), problem.help())));
        problems.addAll(ofFiles(member));
        for (TlsSide side : problems.isEmpty() ? List.of(TlsSide.values()) : List.<TlsSide>of()) {
            ofCertificate(member, side).ifPresent(problems::add);
        }
        List<DependentClient> local =
                closes && problems.isEmpty() ? ClientFinder.on(member.host(), clients) : List.of();
        if (!local.isEmpty()) {
            ClusterChange closing = closing(member);
            for (DependentClient client : local) {
                ClientCheck check = closing.check(client, member.host());
                problems.addAll(check.problems());
                notices = notices.and(check.changedSettings(clients));
            }
        }
        Optional<String> endpoint = connections.of(member.host()).endpoint();
        if (closes && endpoint.isPresent()) {
            Endpoint.Url url = Endpoint.Url.parse(endpoint.get());
            if (!url.tls() && member.listeners().isReachedAt(url, member.host())) {
                problems.add(member.problem(
                        "its etcd_endpoint uses plain HTTP, so Rappel would be locked out",
                        "change etcd_endpoint to https://, or unset it"));
            }
        }
        return new UrlFindings(problems, notices);
    }

    /** {@link #ofCertificate} reports the dates, with the playbooks that apply. */
    private List<ClusterProblem> ofFiles(MemberUrls member) throws Failure, InterruptedException {
        return stepsOf(member).tls(member).faults(Instant.now(), member.member().option("cipher-suites")).stream()
                .filter(fault -> switch (fault.kind()) {
                    case UNUSABLE, NEGATIVE_SERIAL -> true;
                    case UNSUITED_KEY -> !member.has(fault.option());
                    case PARTLY_SKIPPED, EXPIRED, NOT_YET_VALID -> false;
                })
                .map(fault -> member.problem(fault.what(), fault.help()))
                .toList();
    }

    private Optional<ClusterProblem> ofCertificate(MemberUrls member, TlsSide side)
            throws Failure, InterruptedException {
        TlsSteps own = stepsOf(member);
        Optional<TlsFile> file = own.pem(member, side.option("cert-file"));
        Optional<TlsFile> key = own.pem(member, side.option("key-file"));
        if (file.isEmpty() || key.isEmpty()) {
            return Optional.of(member.problem(
                    "its %s or its key does not exist".formatted(side.option("cert-file")), "restore the files"));
        }
        MemberCertificate certificate = new MemberCertificate(file.get(), key.get());
        Optional<String> problem = side == TlsSide.PEER ? asPeer(member, certificate) : asServer(member, certificate);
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

    private ClusterChange closing(MemberUrls via) throws Failure, InterruptedException {
        boolean authenticates = hasAuthentication(via);
        List<ClusterChange.MemberChange> members = new ArrayList<>();
        for (MemberUrls member : steps.keySet()) {
            Map<String, String> options = stepsOf(member).requireTls();
            Optional<VersionNumber> version = member.member().installed();
            MemberService before = MemberService.of(version, member.member()::option, MemberTls.read(member::pem));
            MemberService after = MemberService.of(
                    version,
                    name -> Optional.ofNullable(options.get(name))
                            .or(() -> member.member().option(name)),
                    stepsOf(member).tls(member));
            members.add(new ClusterChange.MemberChange(
                    member.listeners(),
                    before.with(MemberService.Feature.AUTHENTICATION, authenticates),
                    after.with(MemberService.Feature.AUTHENTICATION, authenticates)));
        }
        return new ClusterChange(members);
    }

    private boolean hasAuthentication(MemberUrls member) throws Failure, InterruptedException {
        try (EtcdClient rpc = new Etcd(cluster.voterHost(member.host()), connections).client()) {
            return rpc.authStatus() == AuthStatus.ON;
        }
    }
}
