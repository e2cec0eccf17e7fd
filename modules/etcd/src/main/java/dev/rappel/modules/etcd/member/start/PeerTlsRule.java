package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.tls.CertificateChainCheck.CLIENT_AUTH;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.util.List;
import java.util.Optional;

/** Checks that the member and its peers will accept each other's certificates, by making their handshakes. */
final class PeerTlsRule implements StartRule {
    private static final String RENEWAL_HELP =
            "restore the previous files and install the new ones with etcd-renew-certificates.yml, which rotates the"
                    + " CA in stages; or use a certificate issued by the CA that the running members trust";

    @Override
    public List<String> files(MemberStart start) {
        return TlsFiles.paths(start);
    }

    @Override
    public List<SafetyQuery> queries(MemberStart start) {
        return start.has(MemberStart.Trait.STRICT) ? List.of() : TlsFiles.changeQuery(start);
    }

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        TlsFiles files = probe.tlsFiles();
        boolean peersStay = start.occasion() != Occasion.RESTORE
                && start.occasion() != Occasion.NEW_MEMBER
                && start.occasion() != Occasion.OUTAGE;
        if (!files.expired().isEmpty()) {
            boolean verified = peersStay
                    && start.usesTls("listen-peer-urls")
                    && start.option("peer-trusted-ca-file").isPresent()
                    && hasPeers(probe);
            // A single member that is down serves again, whatever its peer certificate.
            boolean harmless = peersStay && !verified && !start.hasProcess();
            return files.expired().stream()
                    .map(problem -> harmless ? Fault.advice(problem) : Fault.harmIf(verified, problem))
                    .toList();
        }
        if (!peersStay || files.dialing().isEmpty() || !files.unusable().isEmpty() || isProbedElsewhere(start, probe)) {
            return List.of();
        }
        PeerHandshake handshake = files.dialing().get();
        List<Optional<HostProblem>> refusals = Parallel.all(
                probe.peers(),
                peer -> probe.isSilent(peer)
                        ? Optional.empty()
                        : handshake
                                .with(probe.host(), peer)
                                .filter(refusal ->
                                        refusal.cause() != PeerHandshake.Cause.CLOSED || !bindsSourceAddress(start))
                                .map(refusal -> refused(
                                        start,
                                        handshake,
                                        peer.name(),
                                        probe.connections().of(probe.host()).unit(),
                                        refusal)));
        // If only some peers refuse, the fault may be theirs. In an outage, the peers may load new files too.
        boolean isolated =
                refusals.stream().allMatch(Optional::isPresent) && !start.has(MemberStart.Trait.OUTAGE_ALLOWED);
        return refusals.stream()
                .flatMap(Optional::stream)
                .limit(1)
                .map(problem ->
                        isolated || start.hasProcess() ? Fault.harmIf(isolated, problem) : Fault.advice(problem))
                .toList();
    }

    private static boolean hasPeers(StartProbe probe) throws Failure, InterruptedException {
        return probe.nextDatabase()
                .filter(database -> database.summary().members().size() > 1)
                .isPresent();
    }

    /** The guard and the health check probe the connections of a member with the files that it runs with. */
    private static boolean isProbedElsewhere(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        return !start.has(MemberStart.Trait.STRICT) && TlsFiles.areLoaded(start, probe);
    }

    /** Whether etcd connects from its advertised address, which the probe cannot imitate. */
    private static boolean bindsSourceAddress(MemberStart start) {
        return start.config()
                .value("feature-gates")
                .filter(gates -> gates.contains("SetMemberLocalAddr=true"))
                .isPresent();
    }

    private static HostProblem refused(
            MemberStart start, PeerHandshake handshake, String other, String unit, PeerHandshake.Refusal refusal) {
        if (refusal.who() == PeerHandshake.Refused.THE_OTHER) {
            return new HostProblem(
                    "%s does not match the certificate of %s (%s): the two members would fail to connect after a restart"
                            .formatted(
                                    start.file("peer-trusted-ca-file").orElse("peer-trusted-ca-file"),
                                    other,
                                    refusal.why()),
                    RENEWAL_HELP);
        } else if (!CertificateChainCheck.permits(handshake.chain().getFirst(), CLIENT_AUTH)) {
            return new HostProblem(
                    "%s rejects %s, whose extended key usage lacks clientAuth"
                            .formatted(
                                    other,
                                    start.file("peer-client-cert-file")
                                            .or(() -> start.file("peer-cert-file"))
                                            .orElse("peer-cert-file")),
                    "install a peer certificate that permits both serverAuth and clientAuth");
        } else if (refusal.cause() == PeerHandshake.Cause.EXPIRED) {
            // Neither this member's certificate nor the CA on its disk has expired.
            return new HostProblem(
                    other + " still has an expired CA in memory, and would reject this member after a restart",
                    "once the renewed CA is on all hosts, restart etcd on all of them at once; clients will wait for a"
                            + " few seconds");
        }
        return new HostProblem(
                "%s rejects %s (%s): the other members would reject this member after a restart"
                        .formatted(other, start.file("peer-cert-file").orElse("peer-cert-file"), refusal.why()),
                refusal.cause() == PeerHandshake.Cause.CLOSED
                        ? "install this member's own peer certificate, as etcd-renew-certificates.yml does; if it has that, see the reason on "
                                + other + ": " + start.member().supervisor().log(unit) + " | grep 'rejected connection'"
                        : RENEWAL_HELP);
    }
}
