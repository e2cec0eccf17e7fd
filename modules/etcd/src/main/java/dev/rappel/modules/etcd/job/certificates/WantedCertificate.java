package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.tls.CommonName;
import dev.rappel.modules.etcd.format.tls.KeyType;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.tls.CaConstraints;
import dev.rappel.modules.tls.CertificateNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate that the local directory should have.
 *
 * @param files more than one if several options share the key
 * @param names empty for the client certificate
 * @param cipherSuites those of the member that serves with it
 * @param allowedCommonNames those that the peers accept; empty for any
 */
record WantedCertificate(
        List<Path> files,
        Path key,
        X500Principal subject,
        List<String> names,
        KeyType keyType,
        Optional<String> cipherSuites,
        List<String> allowedCommonNames) {
    /**
     * The client certificate has no common name, because with authentication etcd's HTTP gateway, which Patroni uses,
     * rejects one that has.
     */
    static WantedCertificate ofClient(Path folder) {
        return new WantedCertificate(
                List.of(folder.resolve("client.pem")),
                folder.resolve("client-key.pem"),
                new X500Principal("O=etcd client"),
                List.of(),
                KeyType.ECDSA,
                Optional.empty(),
                List.of());
    }

    /** Returns it without the names that the CA may not sign. */
    WantedCertificate restrictedTo(SigningCa ca) {
        return new WantedCertificate(
                files,
                key,
                subject,
                names.stream().filter(ca::maySign).toList(),
                keyType,
                cipherSuites,
                allowedCommonNames);
    }

    static boolean isAllowed(X500Principal name, List<String> allowedCommonNames) {
        return allowedCommonNames.isEmpty() || allowedCommonNames.contains(CommonName.of(name));
    }

    /** Returns why it must be issued; empty if the present files will do. */
    Optional<String> whyDue(SigningCa ca, Instant renewUntil) {
        for (Path file : files) {
            if (!Files.exists(file) || !Files.exists(key)) {
                return Optional.of("new");
            }
            try {
                MemberCertificate present = new MemberCertificate(TlsFile.supplied(file), TlsFile.supplied(key));
                X509Certificate leaf = present.certificate().chain().getFirst();
                Instant end = leaf.getNotAfter().toInstant();
                Optional<String> why = present.problem(List.of(ca.certificate()), names, true)
                        .or(() -> CaConstraints.violation(
                                        ca.path(), CertificateNames.of(leaf).names())
                                .map("is invalid: "::concat))
                        .or(() -> KeyType.mismatch(leaf, cipherSuites))
                        .or(() -> Optional.of("has a common name that the peers do not accept")
                                .filter(_ -> !isAllowed(leaf.getSubjectX500Principal(), allowedCommonNames)))
                        // A certificate that ends with its CA cannot be extended.
                        .or(() -> Optional.of("expires on " + end)
                                .filter(_ -> end.isBefore(renewUntil) && end.isBefore(ca.end())));
                if (why.isPresent()) {
                    return why.map("the current certificate "::concat);
                }
            } catch (Failure unusable) {
                return Optional.of("the current certificate is unusable: " + unusable.why());
            }
        }
        return Optional.empty();
    }
}
