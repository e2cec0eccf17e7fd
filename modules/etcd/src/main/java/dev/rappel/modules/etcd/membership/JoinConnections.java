package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.host.peer.PeerHandshake;
import dev.rappel.modules.etcd.host.peer.PeerReachability;
import dev.rappel.modules.etcd.rpc.ListedMember;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a new member and its peers could connect to each other, without which it is not promoted.
 *
 * @param host the joining host
 */
record JoinConnections(HostAccess host, JoiningMember identity, ClusterState cluster) {
    /** Reads the file that an option of the new member will refer to; empty if there is none. */
    @FunctionalInterface
    interface PemFiles {
        Optional<PemReader> of(String option) throws Failure, InterruptedException;
    }

    /** @throws Failure of kind REFUSED if a certificate would be rejected, or a connection would fail */
    void check(PemFiles files) throws Failure, InterruptedException {
        List<String> peerUrls = identity.peerUrls();
        List<ListedMember> peers = identity.peers();
        Optional<PeerCertificateCheck> shown = certificate("peer-", files);
        if (shown.isPresent()) {
            shown.get().checkIncoming(peerUrls);
        }
        // Since 3.5 a member may use a separate client certificate for outgoing peer connections.
        Optional<PeerCertificateCheck> own = certificate("peer-client-", files).or(() -> shown);
        if (own.isPresent()) {
            own.get().checkOutgoing(peerUrls, peers);
        }
        Optional<PeerHandshake> handshake =
                own.isPresent() ? Optional.of(own.get().handshake()) : Optional.empty();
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

    /** @param prefix the prefix of the certificate and key options */
    private Optional<PeerCertificateCheck> certificate(String prefix, PemFiles files)
            throws Failure, InterruptedException {
        Optional<PemReader> shown = files.of(prefix + "cert-file");
        Optional<PemReader> key = files.of(prefix + "key-file");
        return shown.isEmpty() || key.isEmpty()
                ? Optional.empty()
                : Optional.of(new PeerCertificateCheck(host, shown.get(), key.get(), files.of("peer-trusted-ca-file")));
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
