package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientRules;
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
}
