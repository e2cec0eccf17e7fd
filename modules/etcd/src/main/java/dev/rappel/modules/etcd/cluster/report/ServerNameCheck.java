package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.tls.CertificateNames;
import java.util.List;
import java.util.Optional;

/** Compares a member's certificate with its advertised client URLs, which Rappel's own connection need not use. */
final class ServerNameCheck {
    private ServerNameCheck() {}

    static Optional<StatusWarning> warning(HostAccess host, Member member) throws InterruptedException {
        Optional<String> path = member.hostPath("cert-file");
        try {
            Optional<TlsFile> file = path.isEmpty() ? Optional.empty() : HostTls.file(host, path.get());
            if (file.isEmpty()) {
                return Optional.empty();
            }
            CertificateNames names = CertificateNames.of(file.get().chain().getFirst());
            List<Endpoint.Url> advertised =
                    Endpoint.Url.allIn(member.option("advertise-client-urls").orElse(""));
            List<String> uncovered =
                    Endpoint.Url.routableHosts(advertised.stream()
                                    .filter(Endpoint.Url::tls)
                                    .toList())
                            .stream()
                            .filter(name -> !names.has(name))
                            .toList();
            return uncovered.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StatusWarning(
                            StatusWarning.Kind.CLIENT_URL,
                            List.of(host.name()),
                            "%s is not valid for %s, so clients that use its advertised URL reject it"
                                    .formatted(path.get(), String.join(", ", uncovered)),
                            "etcd-issue-certificates.yml, then etcd-renew-certificates.yml"));
        } catch (Failure unreadable) {
            return Optional.empty(); // The expiry check and the start checks report such a file or option.
        }
    }
}
