package dev.rappel.modules.etcd.job.certificates;

import static dev.rappel.modules.etcd.job.certificates.KubernetesClients.API_SERVER;
import static dev.rappel.modules.etcd.job.certificates.KubernetesClients.API_SERVER_CA;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.cluster.clients.ClientRules;
import dev.rappel.modules.tls.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that the API server and kubeadm on a member's host can still connect after a renewal step. */
final class KubernetesAccessCheck {
    private final RenewedMember member;
    private final MemberTlsFiles current;
    private final RenewalStep step;
    private final List<ClusterProblem> found = new ArrayList<>();

    private KubernetesAccessCheck(RenewedMember member, RenewalStep step) {
        this.member = member;
        this.current = member.current();
        this.step = step;
    }

    static List<ClusterProblem> problems(RenewedMember member, RenewalStep step) throws Failure {
        KubernetesAccessCheck check = new KubernetesAccessCheck(member, step);
        for (String prefix : KubernetesClients.PREFIXES) {
            check.checkClientCertificate(prefix);
        }
        if (check.current.file(API_SERVER_CA).isPresent()
                && member.newFiles("cert-file").isPresent()) {
            check.checkServerNames();
            check.checkServerIsTrusted();
        }
        return check.found;
    }

    private void checkClientCertificate(String prefix) throws Failure {
        String option = prefix + "cert-file";
        Optional<HostFile> file = current.file(option);
        boolean renewed = member.newFiles(option).isPresent();
        // An expired CA has already cut off every client that holds no connection.
        boolean dropsCa = step == RenewalStep.DROP
                || (step == RenewalStep.REPLACE
                        && prefix.equals(API_SERVER)
                        && current.kubernetes().apiServerStarted().isPresent());
        List<X509Certificate> trusted =
                dropsCa ? member.certificates("trusted-ca-file") : member.caCertificates("trusted-ca-file");
        if (file.isEmpty()
                || trusted.isEmpty()
                || !(renewed || dropsCa)
                || ClientRules.acceptsCertificate(trusted, member.certificates(option))) {
            return;
        }
        String path = file.get().path();
        String client = prefix.equals(API_SERVER) ? "the API server" : "kubeadm";
        if (renewed) {
            add(
                    client + " would be cut off: "
                            + member.newFiles(option).orElseThrow().name()
                            + " is signed by a CA that etcd will not trust",
                    "issue it from the CA of the member's new certificates");
        } else {
            add(
                    client + " would be cut off: " + path + " is still signed by the old CA",
                    KubernetesClients.isReplaceable(option, path)
                            ? "add a new " + path.substring(path.lastIndexOf('/') + 1)
                                    + " and its key to the directory, and run the playbook once to install them"
                            : "replace that file with a certificate from the new CA first");
        }
    }

    private void checkServerNames() throws Failure {
        Optional<CertificateNames> before = current.leaf("cert-file").map(CertificateNames::of);
        CertificateNames after =
                CertificateNames.of(member.certificates("cert-file").getFirst());
        for (String url : current.kubernetes().etcdServers()) {
            String host = Endpoint.Url.parse(url).host();
            if (before.filter(names -> names.has(host)).isPresent() && !after.has(host)) {
                add(
                        "the API server would be cut off: "
                                + member.newFiles("cert-file").orElseThrow().name() + " is not valid for " + host,
                        "issue a certificate with that address as a subjectAltName");
            }
        }
    }

    private void checkServerIsTrusted() throws Failure {
        if (step != RenewalStep.CERTIFICATES && step != RenewalStep.REPLACE) {
            return;
        }
        HostFile caFile = current.file(API_SERVER_CA).orElseThrow();
        List<X509Certificate> trusted =
                current.sharesCaWithApiServer() ? member.caCertificates("trusted-ca-file") : caFile.clientCas();
        if (!ClientRules.trustsMember(trusted, member.certificates("cert-file"))) {
            add(
                    "the API server would be cut off: "
                            + member.newFiles("cert-file").orElseThrow().name() + " is signed by a CA that is not in "
                            + caFile.path(),
                    current.sharesCaWithApiServer()
                            ? "add the new CA to the directory, under that file's name"
                            : "add the new CA to that file first");
        }
    }

    private void add(String seen, String help) {
        found.add(new ClusterProblem(current.host(), seen, help));
    }
}
