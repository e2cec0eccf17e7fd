package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tests a member's new peer certificate before it is installed, by connecting from the member's host to its running
 * peers. This cannot be checked offline, because only the peers know which source address they see and which
 * certificates their CRLs revoke.
 */
final class NewCertificateTrial {

    private NewCertificateTrial() {}

    /** Returns a problem for the first peer that rejects the new certificate but not the current one. */
    static Optional<ClusterProblem> problem(HostAccess host, RenewedMember member, List<RenewedMember> all)
            throws Failure, InterruptedException {
        String prefix = member.current().file("peer-client-cert-file").isPresent() ? "peer-client-" : "peer-";
        Optional<TlsFile> given = member.newFiles(prefix + "cert-file");
        Optional<HostFile> keyFile = member.current().file(prefix + "key-file");
        if (given.isEmpty() || keyFile.isEmpty()) {
            return Optional.empty();
        }
        String keyPath = keyFile.get().path();
        TlsFile presentKey = HostTls.file(host, keyPath).orElseGet(() -> new TlsFile(keyPath, ""));
        PeerHandshake renewed = new PeerHandshake(
                given.get().chain(),
                member.newFiles(prefix + "key-file").orElse(presentKey).privateKey(),
                List.of());
        for (RenewedMember other : all) {
            if (other.current().host().equals(member.current().host())) {
                continue;
            }
            ListedMember peer = advertised(other.current());
            Optional<PeerHandshake.Refusal> refusal = renewed.with(host, peer);
            if (refusal.isPresent()
                    && !refusal.equals(new PeerHandshake(
                                    member.current()
                                            .file(prefix + "cert-file")
                                            .orElseThrow()
                                            .parsed()
                                            .chain(),
                                    presentKey.privateKey(),
                                    List.of())
                            .with(host, peer))) {
                return Optional.of(
                        new ClusterProblem(
                                host.name(),
                                "%s refuses %s (%s)"
                                        .formatted(
                                                peer.name(),
                                                given.get().name(),
                                                refusal.get().why()),
                                "issue a certificate whose subjectAltName includes the host's source address (see `ip route get PEER`), and check that it is not revoked"));
            }
        }
        return Optional.empty();
    }

    /**
     * Builds a member list entry from the peer URLs in the member's options. The cluster's own member list is
     * unavailable once the certificates have expired.
     */
    private static ListedMember advertised(MemberTlsFiles member) {
        List<String> urls = Stream.of(
                        member.option("initial-advertise-peer-urls").orElse("").split(",", -1))
                .map(String::strip)
                .filter(url -> url.matches("https://[^$%]+") && !Endpoint.isLocalUrl(url))
                .toList();
        return new ListedMember(0, member.host(), urls, List.of(), false);
    }
}
