package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsIdentity;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import dev.rappel.modules.etcd.member.peer.PeerNames;
import dev.rappel.modules.etcd.member.peer.PeerReachability;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks that a new member and its peers could connect to each other, without which it is not promoted.
 *
 * @param host the joining host
 */
record JoinConnections(HostAccess host, JoiningMember identity, ClusterState cluster) {
    private static final String RENEW = "use a CA that the members trust to issue a new certificate for ";

    /**
     * @param files those that the new member will have
     * @param options its options
     * @throws Failure of kind REFUSED if a certificate would be rejected, or a connection would fail
     */
    void check(MemberTls.Source files, Function<String, Optional<String>> options)
            throws Failure, InterruptedException {
        List<String> peerUrls = identity.peerUrls();
        List<ListedMember> peers = identity.peers();
        // etcd ignores the client side's files without a TLS listener.
        boolean servesTls =
                options.apply(TlsSide.CLIENT.listenOption()).orElse("").contains("https://");
        MemberTls tls = MemberTls.read(
                files.only(option -> servesTls || TlsSide.PEER.fileOptions().contains(option)));
        boolean hasTls13 = !options.apply("tls-max-version").equals(Optional.of("TLS1.2"));
        for (TlsFault fault :
                tls.faults(Instant.now(), options.apply("cipher-suites").filter(_ -> !hasTls13))) {
            // The handshakes below show whether the peers mind the others.
            if (fault.kind() == TlsFault.Kind.UNUSABLE || fault.kind() == TlsFault.Kind.UNSUITED_KEY) {
                throw fault.toFailure();
            }
        }
        Optional<TlsIdentity> shown = tls.identity(TlsRole.SERVES_PEERS);
        if (shown.isPresent()) {
            checkIncoming(tls.certificatePath(TlsRole.SERVES_PEERS).orElseThrow(), shown.get());
        }
        Optional<PeerHandshake> handshake = PeerHandshake.of(tls, TlsRole.DIALS_PEERS);
        if (handshake.isPresent()) {
            checkOutgoing(tls.certificatePath(TlsRole.DIALS_PEERS).orElseThrow(), handshake.get());
        }
        // Behind NAT or a load balancer, a port without a listener need not answer at all.
        boolean direct = LearnerHosts.isAt(peerUrls, host, Optional.empty());
        List<String> problems = Parallel.all(peers, peer -> problem(peer, handshake, direct)).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!problems.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, String.join("; ", problems))
                    .help("check the firewall, and that each member listens at its peer URL in the member list");
        }
    }

    private void checkIncoming(String path, TlsIdentity shown) throws Failure {
        List<Endpoint.Url> urls = new ArrayList<>();
        for (String written : identity.peerUrls()) {
            urls.add(Endpoint.Url.parse(written));
        }
        Optional<String> why = PeerNames.whyUnreachable(shown.chain().getFirst(), urls);
        if (why.isPresent()) {
            throw refused(path, why.get(), RENEW + urls.getFirst().host());
        }
    }

    /** Checks that the new member and its peers accept each other's certificates when it connects. */
    private void checkOutgoing(String path, PeerHandshake handshake) throws Failure, InterruptedException {
        for (ListedMember other : identity.peers()) {
            Optional<PeerHandshake.Refusal> refusal = handshake.with(host, other);
            if (refusal.isPresent()) {
                String why = refusal.get().why();
                throw switch (refusal.get().who()) {
                    case THIS_ONE ->
                        refused(
                                path,
                                "rejected by %s: %s".formatted(other.name(), why),
                                RENEW + String.join(", ", identity.peerUrls())
                                        + "; if they set peer-cert-allowed-cn, it must have that common name, which etcd-issue-certificates.yml gives it");
                    case THE_OTHER ->
                        refused(
                                path,
                                "the new member could not verify %s with its peer-trusted-ca-file: %s"
                                        .formatted(other.name(), why),
                                "add the CA that the members trust to that file");
                };
            }
        }
    }

    private static Failure refused(String path, String why, String help) {
        return Failure.of(Failure.Kind.REFUSED, path + ": " + why).help(help);
    }

    private Optional<String> problem(ListedMember peer, Optional<PeerHandshake> handshake, boolean direct)
            throws Failure, InterruptedException {
        Optional<HostAccess> peerHost = cluster.byId(peer.id())
                .filter(MemberReport.Answered::isHealthy)
                .flatMap(report -> host.partitionHosts().stream()
                        .filter(candidate -> candidate.name().equals(report.host()))
                        .findFirst());
        if (peerHost.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> outgoing = PeerReachability.ofRunning(host, peer.peerUrls(), handshake)
                .map(why -> describe(host, peerHost.get(), why));
        return outgoing.isPresent() || !direct
                ? outgoing
                : PeerReachability.ofStopped(peerHost.get(), identity.peerUrls())
                        .map(why -> describe(peerHost.get(), host, why));
    }

    private static String describe(HostAccess from, HostAccess to, String why) {
        return "%s cannot connect to %s at %s".formatted(from.name(), to.name(), why);
    }
}
