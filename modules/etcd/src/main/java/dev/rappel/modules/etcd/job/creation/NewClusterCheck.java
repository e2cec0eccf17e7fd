package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.job.certificates.CaNotes;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.peer.PeerReachability;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what would keep new members from starting, or from reaching each other.
 *
 * @param reset the hosts whose data is set aside first
 */
record NewClusterCheck(List<Candidate> candidates, NewCluster cluster, List<String> reset, MountSettings mounts) {

    record Candidate(HostAccess host, HostTraces traces, NewMember member, CreationPreflightArguments args) {
        boolean hasStarted() {
            return traces.summary(host.name()).hasStarted();
        }

        /** Returns the files that the host lacks, or has with other content. Its own bootstrap file is never among them. */
        List<Upload> missingFiles(NewCluster cluster) throws Failure {
            return member.files(cluster, "unused").stream()
                    .map(NewMember.File::upload)
                    .filter(file -> !traces.has(file)
                            && !(traces.isRappels()
                                    && file.target().equals(traces.layout().bootstrapFile())))
                    .toList();
        }

        ExistingMemberCheck asExisting() {
            return new ExistingMemberCheck(host.name(), traces.member(), member.settings());
        }
    }

    private boolean isKept(Candidate candidate) {
        return candidate.hasStarted() && !reset.contains(candidate.host().name());
    }

    List<ClusterProblem> problems() throws Failure, InterruptedException {
        List<ClusterProblem> problems = ofEach(this::ofHost);
        return problems.isEmpty() ? ofEach(this::ofConnections) : problems;
    }

    private List<ClusterProblem> ofEach(Parallel.Work<Candidate, Optional<HostProblem>> check)
            throws Failure, InterruptedException {
        return Parallel.all(
                        candidates,
                        each -> check.of(each)
                                .map(problem -> new ClusterProblem(each.host().name(), problem.what(), problem.help())))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<HostProblem> ofHost(Candidate candidate) throws Failure, InterruptedException {
        Optional<HostProblem> problem = candidate
                .member()
                .settingsProblem(cluster.release().minor())
                .or(() -> ofAddress(candidate))
                .or(() -> ofArchitecture(candidate));
        if (problem.isEmpty()) {
            problem = isKept(candidate) ? ofStarted(candidate) : ofFiles(candidate);
        }
        return problem;
    }

    private Optional<HostProblem> ofFiles(Candidate candidate) throws Failure, InterruptedException {
        HostTraces traces = candidate.traces();
        NewMember member = candidate.member();
        List<Upload> missing = candidate.missingFiles(cluster);
        // What is in another etcd_bin_dir than the earlier attempt's is not Rappel's.
        boolean movesBinaries = traces.member().isDeployed()
                && !traces.member()
                        .serviceSettings()
                        .execStart()
                        .contains(traces.layout().binary("etcd"));
        for (Upload file : missing) {
            if (traces.files().containsKey(file.target())
                    && (!traces.isRappels()
                            || (movesBinaries && cluster.release().binaries().containsValue(file.content())))) {
                return Optional.of(new HostProblem(file.target() + " exists with other content", "move it away"));
            }
        }
        ReferencedFiles referenced = new ReferencedFiles(member.config(cluster), "/");
        Set<String> installed = member.files(cluster, "unused").stream()
                .map(file -> file.upload().target())
                .collect(Collectors.toSet());
        List<String> named = Stream.of(
                        referenced.tokenKeys(), referenced.trust(), referenced.identity(), referenced.logs())
                .flatMap(List::stream)
                .filter(path -> !installed.contains(path))
                .toList();
        HostDirectories directories = HostDirectories.on(candidate.host(), member.settings(), named);
        return directories
                .problem(missing)
                .or(() -> named.stream()
                        .flatMap(path -> directories
                                .accessProblem(path, referenced.logs().contains(path))
                                .stream())
                        .findFirst());
    }

    private StartFindings checkMounts(Candidate candidate) throws Failure, InterruptedException {
        var settings = candidate.member().settings();
        return StartChecks.ofNewData(
                candidate.host(), settings.dataDir(), settings.option("wal-dir").orElse(""), mounts);
    }

    Notices notices() throws Failure, InterruptedException {
        return Parallel.all(candidates, each -> notices(each).on(each.host().name())).stream()
                .reduce(Notices.NONE, Notices::and);
    }

    private Notices notices(Candidate candidate) throws Failure, InterruptedException {
        List<Notice> notices = new ArrayList<>();
        CreationHazards.ofRelease(cluster.release().version()).ifPresent(notices::add);
        NewMember member = candidate.member();
        CreationHazards.ofPeerName(member.settings(), cluster.peerName()).ifPresent(notices::add);
        if (member.settings().tls()) {
            CaNotes.ofTrustedRoot(
                            member.localCertificate(MemberCertificate.CA),
                            cas(member),
                            TlsFile.supplied(member.localCertificate(TlsSide.PEER.certificateName()))
                                    .chain())
                    .ifPresent(notices::add);
        }
        if (isKept(candidate)) {
            candidate.asExisting().unappliedOptions().ifPresent(notices::add);
        }
        // A member that is kept has its data already.
        StartFindings mounts = isKept(candidate) ? StartFindings.NONE : checkMounts(candidate);
        return mounts.and(checkStart(candidate))
                .notices(candidate.args().waivers())
                .and(Notices.of(notices));
    }

    private StartFindings checkStart(Candidate candidate) throws Failure, InterruptedException {
        MemberStart start = MemberStart.ofNewMember(
                candidate.traces().member(),
                candidate.member().config(cluster),
                cluster.release().minor());
        return StartChecks.run(new Etcd(candidate.host(), candidate.args().access()), start)
                .withHelp(
                        StartCheck.LISTEN_URLS,
                        "free the port, or set etcd_address, etcd_client_port and etcd_peer_port");
    }

    /** A member that has started keeps the member list with which it did. */
    private Optional<HostProblem> ofStarted(Candidate candidate) {
        String configured =
                candidate.traces().member().option("initial-cluster").orElse("");
        return InitialCluster.peerUrls(configured).equals(InitialCluster.peerUrls(cluster.members()))
                ? candidate.asExisting().problems(cluster.release().version()).stream()
                        .findFirst()
                        .map(problem -> new HostProblem(
                                problem.seen(), "finish the creation with the same etcd_archive and etcd_tls"))
                : Optional.of(new HostProblem(
                        "its member has started in an unfinished cluster of " + configured,
                        "use the same hosts and addresses again; " + CreationRules.START_OVER));
    }

    private Optional<HostProblem> ofAddress(Candidate candidate) {
        Endpoint.Url own = candidate.member().peerUrl();
        List<Candidate> others =
                candidates.stream().filter(other -> !other.equals(candidate)).toList();
        if (!others.isEmpty() && Endpoint.isLocal(own.host())) {
            return Optional.of(new HostProblem("its peers cannot reach it at " + own.host(), "correct etcd_address"));
        }
        return others.stream()
                .filter(other -> other.member().urls().entrySet().stream()
                        .anyMatch(url -> url.getKey().equals("listen-peer-urls")
                                && url.getValue()
                                        .equals(candidate.member().urls().get(url.getKey()))))
                .findFirst()
                .map(_ -> new HostProblem(
                        "several members would listen at " + own.written(),
                        "list each machine once, and give each its own etcd_address"));
    }

    private Optional<HostProblem> ofArchitecture(Candidate candidate) {
        String architecture = cluster.release().architecture();
        HostTraces traces = candidate.traces();
        if (!traces.member().host().arch().equals(architecture)) {
            return Optional.of(new HostProblem(
                    "the archive is for %s, and the host is %s"
                            .formatted(architecture, traces.member().host().arch()),
                    "set etcd_archive to the release for that architecture"));
        }
        return Optional.empty();
    }

    private Optional<HostProblem> ofConnections(Candidate candidate) throws Failure, InterruptedException {
        List<Candidate> peers =
                candidates.stream().filter(other -> !other.equals(candidate)).toList();
        Optional<String> unreachable = Parallel.all(
                        peers,
                        peer -> PeerReachability.ofStopped(
                                        candidate.host(),
                                        List.of(peer.member().peerUrl().written()))
                                .map(why -> "it cannot reach %s at %s"
                                        .formatted(peer.host().name(), why)))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
        if (unreachable.isPresent()) {
            return unreachable.map(
                    why -> new HostProblem(why, "open the peer port in the firewall, or correct etcd_address"));
        } else if (peers.stream()
                .anyMatch(peer -> peer.member().settings().tls()
                        != candidate.member().settings().tls())) {
            return Optional.of(
                    new HostProblem("only some of the members would use TLS", "give all hosts the same etcd_tls"));
        }
        return candidate.member().settings().tls() ? ofCertificates(candidate, peers) : Optional.empty();
    }

    private static Optional<HostProblem> ofCertificates(Candidate candidate, List<Candidate> peers)
            throws Failure, InterruptedException {
        NewMember member = candidate.member();
        Map<String, TlsFile> files = new HashMap<>();
        for (TlsSide side : TlsSide.values()) {
            files.put(
                    side.serving().certificateOption(),
                    TlsFile.supplied(member.localCertificate(side.certificateName())));
            files.put(side.serving().keyOption(), TlsFile.supplied(member.localCertificate(side.keyName())));
            files.put(side.caOption(), TlsFile.supplied(member.localCertificate(MemberCertificate.CA)));
        }
        List<TlsFault> faults =
                MemberTls.of(files).faults(Instant.now(), member.settings().option("cipher-suites"));
        if (!faults.isEmpty()) {
            TlsFault fault = faults.getFirst();
            return Optional.of(new HostProblem(
                    fault.what(),
                    switch (fault.kind()) {
                        case UNSUITED_KEY -> "run etcd-issue-certificates.yml with the same etcd_options";
                        case EXPIRED -> "issue it again with etcd-issue-certificates.yml";
                        default -> fault.help();
                    }));
        }
        for (TlsSide side : TlsSide.values()) {
            MemberCertificate certificate = new MemberCertificate(
                    TlsFile.supplied(member.localCertificate(side.certificateName())),
                    TlsFile.supplied(member.localCertificate(side.keyName())));
            boolean isPeer = side == TlsSide.PEER;
            List<String> names = List.of((isPeer ? member.peerUrl() : member.clientUrl()).host());
            Optional<String> problem = certificate.problem(cas(member), names, true);
            X509Certificate leaf = certificate.certificate().chain().getFirst();

            for (Candidate peer : isPeer ? peers : List.<Candidate>of()) {
                if (!MemberCertificate.isAllowedPeer(leaf, peer.member().settings()::option)) {
                    return Optional.of(new HostProblem(
                            certificate.certificate().name() + " has none of the names that its peers allow",
                            "correct peer-cert-allowed-cn or peer-cert-allowed-hostname in etcd_options"));
                }
                if (problem.isEmpty()) {
                    problem = certificate.problemAsPeer(
                            candidate.host(),
                            peer.host(),
                            peer.member().peerUrl().host(),
                            cas(peer.member()));
                }
            }
            if (problem.isPresent()) {
                return problem.map(why -> new HostProblem(
                        certificate.certificate().name() + " " + why,
                        "issue it again with etcd-issue-certificates.yml"));
            }
        }
        return Optional.empty();
    }

    private static List<X509Certificate> cas(NewMember member) throws Failure {
        return TlsFile.supplied(member.localCertificate(MemberCertificate.CA)).cas();
    }
}
