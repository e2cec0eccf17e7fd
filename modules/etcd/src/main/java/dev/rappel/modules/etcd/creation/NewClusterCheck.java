package dev.rappel.modules.etcd.creation;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.etcd.certificates.MemberCertificate;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.InitialCluster;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.peer.PeerReachability;
import dev.rappel.modules.etcd.host.start.MemberStart;
import dev.rappel.modules.etcd.host.start.StartCheck;
import dev.rappel.modules.etcd.host.start.StartChecks;
import dev.rappel.modules.etcd.host.start.StartFindings;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what would keep new members from starting, or from reaching each other.
 *
 * @param architecture that of the release, as {@code uname -m} prints it
 */
record NewClusterCheck(
        List<Candidate> candidates, MinorVersion minor, String architecture, Map<String, FileContent.Local> binaries) {
    /** etcd preallocates two WAL segments of 64 MB, and its database needs room to grow. */
    private static final long MIN_DATA_BYTES = 512L << 20;

    record Candidate(HostAccess host, HostTraces traces, NewMember member, CreationPreflightArguments args) {}

    /** Returns the value of {@code initial-cluster}. */
    String members() {
        return candidates.stream()
                .map(each ->
                        each.member().name() + "=" + each.member().peerUrl().written())
                .collect(Collectors.joining(","));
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
        NewMember member = candidate.member();
        HostTraces traces = candidate.traces();
        Optional<HostProblem> problem =
                member.settingsProblem(minor).or(() -> ofAddress(candidate)).or(() -> ofResources(candidate));
        if (problem.isEmpty() && !traces.data().isEmpty()) {
            problem = ofStarted(candidate);
        } else if (problem.isEmpty()) {
            problem = member.files(members(), "unused", binaries).stream()
                    .map(NewMember.File::upload)
                    .filter(file -> !traces.isRappels()
                            && !traces.files()
                                    .getOrDefault(file.target(), file.content().sha256())
                                    .equals(file.content().sha256()))
                    .findFirst()
                    .map(file -> new HostProblem(file.target() + " exists with other content", "move it away"));
        }
        return problem.isPresent()
                ? problem
                : checkStart(candidate).blocker(candidate.args().waivers());
    }

    /** Returns the warnings of the start checks. */
    List<String> warnings() throws Failure, InterruptedException {
        return Parallel.all(
                        candidates,
                        each -> checkStart(each).warnings(each.args().waivers()).stream()
                                .map(warning -> each.host().name() + ": " + warning)
                                .toList())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private StartFindings checkStart(Candidate candidate) throws Failure, InterruptedException {
        MemberStart start = MemberStart.ofNewMember(
                candidate.traces().member(), candidate.member().config(members(), minor), minor);
        return StartChecks.run(candidate.host(), start, candidate.args().access())
                .withHelp(
                        StartCheck.LISTEN_URLS,
                        "free the port, or set etcd_address, etcd_client_port and etcd_peer_port");
    }

    /** A member that has started keeps the member list with which it did. */
    private Optional<HostProblem> ofStarted(Candidate candidate) {
        String configured =
                candidate.traces().member().option("initial-cluster").orElse("");
        return InitialCluster.peerUrls(configured).equals(InitialCluster.peerUrls(members()))
                ? Optional.empty()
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

    private Optional<HostProblem> ofResources(Candidate candidate) {
        HostTraces traces = candidate.traces();
        if (!traces.member().host().arch().equals(architecture)) {
            return Optional.of(new HostProblem(
                    "the archive is for %s, and the host is %s"
                            .formatted(architecture, traces.member().host().arch()),
                    "set etcd_archive to the release for that architecture"));
        }
        long binaryBytes =
                binaries.values().stream().mapToLong(FileContent::size).sum();
        return Stream.of(
                        Map.entry(candidate.member().settings().dataDir(), MIN_DATA_BYTES),
                        Map.entry(NewMember.BINARIES, binaryBytes))
                .filter(need -> traces.freeBytes().getOrDefault(need.getKey(), 0L) < need.getValue())
                .findFirst()
                .map(need -> new HostProblem(
                        "%s needs %s of free space".formatted(need.getKey(), QuantityText.size(need.getValue())),
                        "free some disk space"));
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
        for (MemberCertificate.Side side : MemberCertificate.Side.values()) {
            MemberCertificate certificate = new MemberCertificate(
                    PemReader.read(member.localCertificate(side.certificateName())),
                    PemReader.read(member.localCertificate(side.keyName())));
            boolean isPeer = side == MemberCertificate.Side.PEER;
            List<String> names = List.of((isPeer ? member.peerUrl() : member.clientUrl()).host());
            Optional<String> problem = certificate.problem(cas(member), names, true);
            for (Candidate peer : isPeer ? peers : List.<Candidate>of()) {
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
        return PemReader.read(member.localCertificate(MemberCertificate.CA)).certificates();
    }
}
