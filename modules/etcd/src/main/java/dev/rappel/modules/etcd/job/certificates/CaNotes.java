package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.modules.tls.CaConstraints;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the drawbacks of an operator's own CA. Performs no I/O. */
public final class CaNotes {
    private static final NoteKind WIDE_TRUST = new NoteKind("etcd-ca-wide-trust");
    private static final NoteKind PYTHON_CLIENTS = new NoteKind("etcd-ca-python-clients");

    private CaNotes() {}

    /**
     * Returns a note if the members would trust more than the CA that has issued their certificates.
     *
     * @param trusted the certificates in {@code file}
     * @param chain a member's certificate, followed by its intermediates
     */
    public static Optional<Note> ofTrustedRoot(Path file, List<X509Certificate> trusted, List<X509Certificate> chain) {
        List<X509Certificate> issuers = CaConstraints.issuers(
                chain.getFirst(),
                Stream.concat(trusted.stream(), chain.stream()).toList());
        return ofIssuers(file, trusted, issuers)
                .or(() -> issuers.stream().findFirst().flatMap(CaNotes::ofSigningRoot));
    }

    /** A root that may have subordinate CAs is probably not etcd's alone. */
    private static Optional<Note> ofSigningRoot(X509Certificate ca) {
        return CaConstraints.isRoot(ca) && ca.getBasicConstraints() != 0
                ? Optional.of(WIDE_TRUST.of(
                        "etcd trusts every certificate under the root %s; if other services use that CA, give etcd one of its own"
                                .formatted(name(ca))))
                : Optional.empty();
    }

    private static Optional<Note> ofIssuers(Path file, List<X509Certificate> trusted, List<X509Certificate> issuers) {
        return issuers.stream()
                .skip(1)
                .filter(trusted::contains)
                .reduce((_, higher) -> higher)
                .map(root ->
                        "with %s, etcd trusts every certificate under the root %s; to prevent that, keep only %s in that file"
                                .formatted(file, name(root), name(issuers.getFirst())))
                .map(WIDE_TRUST::of);
    }

    /** @param trusted the certificates that {@code file} will have */
    static List<Note> ofSigner(SigningCa ca, Path file, List<X509Certificate> trusted) {
        List<Note> notes = new ArrayList<>();
        List<X509Certificate> path = Stream.concat(
                        Stream.of(ca.certificate()),
                        CaConstraints.issuers(
                                ca.certificate(),
                                Stream.concat(trusted.stream(), ca.chain().stream())
                                        .toList())
                                .stream())
                .toList();
        ofIssuers(file, trusted, path).ifPresent(notes::add);
        ofSigningRoot(ca.certificate()).ifPresent(notes::add);
        if (!CaConstraints.isRoot(path.getLast()) || !trusted.contains(path.getLast())) {
            notes.add(PYTHON_CLIENTS.of(
                    "%s has no root, so clients on Python before 3.13, such as Patroni, reject the members; add the root to those clients' CA file"
                            .formatted(file)));
        }
        if (ca.certificate().getKeyUsage() == null) {
            notes.add(PYTHON_CLIENTS.of(
                    "%s has no keyUsage extension, so clients on Python 3.13 or later, such as Patroni, reject the members; for those, use a CA with keyUsage=keyCertSign"
                            .formatted(ca)));
        }
        return notes;
    }

    private static String name(X509Certificate ca) {
        return ca.getSubjectX500Principal().getName();
    }
}
