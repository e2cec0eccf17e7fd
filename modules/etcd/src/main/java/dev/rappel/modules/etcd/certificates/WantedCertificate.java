package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate that the local directory should have.
 *
 * @param files more than one if several options share the key
 * @param names empty for the client certificate
 */
record WantedCertificate(List<Path> files, Path key, X500Principal subject, List<String> names) {
    /**
     * The client certificate has no common name, because with authentication etcd's HTTP gateway, which Patroni uses,
     * rejects one that has.
     */
    static WantedCertificate ofClient(Path folder) {
        return new WantedCertificate(
                List.of(folder.resolve("client.pem")),
                folder.resolve("client-key.pem"),
                new X500Principal("O=etcd client"),
                List.of());
    }

    /** Returns why it must be issued; empty if the present files will do. */
    Optional<String> whyDue(SigningCa ca, Instant renewUntil) {
        for (Path file : files) {
            if (!Files.exists(file) || !Files.exists(key)) {
                return Optional.of("new");
            }
            try {
                MemberCertificate present = new MemberCertificate(PemReader.read(file), PemReader.read(key));
                Instant end = present.certificate()
                        .certificates()
                        .getFirst()
                        .getNotAfter()
                        .toInstant();
                Optional<String> why = present.problem(List.of(ca.certificate()), names, true)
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
