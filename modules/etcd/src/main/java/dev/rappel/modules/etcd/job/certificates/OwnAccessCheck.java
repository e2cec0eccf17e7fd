package dev.rappel.modules.etcd.job.certificates;

import static dev.rappel.modules.tls.CertificateChainCheck.CLIENT_AUTH;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientRules;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.nio.file.Path;
import java.util.Optional;

/** Checks that Rappel's own client certificate and CA will still work after a renewal step. */
final class OwnAccessCheck {
    private OwnAccessCheck() {}

    static Optional<ClusterProblem> problem(RenewedMember member, RenewalStep step, MemberAccess access)
            throws Failure {
        String host = member.current().host();
        if ((step == RenewalStep.CERTIFICATES || step == RenewalStep.REPLACE)
                && access.cacert().isPresent()) {
            Path trusted = access.cacert().get();
            var shown = member.certificates("cert-file");
            if (!shown.isEmpty()
                    && !ClientRules.trustsMember(PemReader.read(trusted).certificates(), shown)) {
                return Optional.of(new ClusterProblem(
                        host,
                        "its new certificate is signed by a CA that is not in " + trusted + " (etcd_client_cacert)",
                        "add the new CA to that file"));
            }
        }
        if (access.cert().isEmpty() && losesClientUsage(member)) {
            return Optional.of(new ClusterProblem(
                    host,
                    "its new server certificate is not valid for clients, and Rappel and etcd's gateway connect with it",
                    "issue it for both serverAuth and clientAuth, or set etcd_client_cert and etcd_client_key"));
        }
        if ((step == RenewalStep.DROP || step == RenewalStep.REPLACE)
                && access.cert().isPresent()) {
            Path own = access.cert().get();
            var trusted = step == RenewalStep.DROP
                    ? member.certificates("trusted-ca-file")
                    : member.caCertificates("trusted-ca-file");
            if (!ClientRules.acceptsCertificate(trusted, PemReader.read(own).certificates())) {
                return Optional.of(new ClusterProblem(
                        host,
                        "the member would no longer accept " + own
                                + " (etcd_client_cert), which is signed by the old CA",
                        "use a certificate signed by the new CA"));
            }
        }
        return Optional.empty();
    }

    /** Members with a separate client certificate, and the nodes of Kubernetes, offer Rappel another one. */
    private static boolean losesClientUsage(RenewedMember member) throws Failure {
        MemberTlsFiles current = member.current();
        return member.newFiles("cert-file").isPresent()
                && current.file("trusted-ca-file").isPresent()
                && current.file("client-cert-file").isEmpty()
                && KubernetesClients.PREFIXES.stream()
                        .allMatch(prefix -> current.file(prefix + "cert-file").isEmpty())
                && current.leaf("cert-file")
                        .filter(old -> CertificateChainCheck.permits(old, CLIENT_AUTH))
                        .isPresent()
                && !CertificateChainCheck.permits(
                        member.certificates("cert-file").getFirst(), CLIENT_AUTH);
    }
}
