package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.tls.PemReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * A member and the new files for it.
 *
 * @param given the files of this machine, by the options that name theirs on the host
 */
record RenewedMember(MemberTlsFiles now, SequencedMap<String, PemReader> given) {
    private static final int LINE = 64;

    /**
     * Finds the new files by the names that the member's options have for the present ones, or that
     * these really have.
     */
    static RenewedMember of(MemberTlsFiles now, Path folder) throws Failure {
        SequencedMap<String, PemReader> given = new LinkedHashMap<>();
        LocalCertificateFolder all = new LocalCertificateFolder(Optional.of(folder));
        for (Map.Entry<String, HostFile> file : now.files().entrySet()) {
            Optional<Path> found =
                    Stream.concat(
                                    now.option(file.getKey()).stream(),
                                    Stream.of(file.getValue().path()))
                            .flatMap(path -> all.find(now.host(), path).stream())
                            .findFirst();
            if (found.isPresent()) {
                given.put(file.getKey(), read(found.get()));
            }
        }
        return new RenewedMember(now, given);
    }

    /** Reads a file of this machine. */
    static PemReader read(Path file) throws Failure {
        try {
            return new PemReader(file.toString(), Files.readAllBytes(file));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file)
                    .why(String.valueOf(e.getMessage()));
        }
    }

    Optional<PemReader> given(String option) {
        return Optional.ofNullable(given.get(option));
    }

    /** The certificates that an option leads to after all steps; none where it is not set. */
    List<X509Certificate> certificates(String option) throws Failure {
        Optional<PemReader> file = given(option);
        return file.isPresent() ? file.get().certificates() : present(option);
    }

    /** The authorities that it trusts now, and will. */
    List<X509Certificate> authorities(String option) throws Failure {
        List<X509Certificate> all = new ArrayList<>(present(option));
        all.addAll(certificates(option));
        return all;
    }

    private List<X509Certificate> present(String option) throws Failure {
        Optional<HostFile> old = now.file(option);
        return old.isPresent() ? old.get().certificates() : List.of();
    }

    /** The files that a step changes, each once. */
    List<RenewedFile> changes(RenewalStep step) throws Failure {
        SequencedMap<String, RenewedFile> changes = new LinkedHashMap<>();
        for (String option : given.keySet()) {
            boolean authority = MemberTlsFiles.AUTHORITIES.contains(option);
            Optional<RenewedFile> change =
                    switch (step) {
                        case REPLACE -> authority ? trusted(option, true) : exchanged(option);
                        case TRUST -> authority ? trusted(option, false) : Optional.empty();
                        case CERTIFICATES -> authority ? Optional.empty() : exchanged(option);
                        case DROP -> authority ? alone(option) : Optional.empty();
                        case NONE -> Optional.empty();
                    };
            change.ifPresent(c -> changes.putIfAbsent(c.old().path(), c));
        }
        return List.copyOf(changes.values());
    }

    /**
     * @param dropExpired whether expired CAs are removed from the file
     */
    private Optional<RenewedFile> trusted(String option, boolean dropExpired) throws Failure {
        HostFile old = now.file(option).orElseThrow();
        List<X509Certificate> missing = new ArrayList<>(certificates(option));
        missing.removeAll(old.certificates());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (!Sha256.of(old.text().getBytes(StandardCharsets.ISO_8859_1)).equals(old.sha256())) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "cannot add a CA to " + old.path() + " on " + now.host())
                    .why("the file also holds a private key")
                    .help("point " + option + " to a file with only certificates");
        }
        StringBuilder text = new StringBuilder();
        if (dropExpired) {
            old.certificates().stream()
                    .filter(ca -> !MemberTlsFiles.isExpired(ca))
                    .forEach(ca -> text.append(pem(ca)));
        } else {
            text.append(old.text()).append(old.text().endsWith("\n") ? "" : "\n");
        }
        missing.forEach(c -> text.append(pem(c)));
        return Optional.of(
                new RenewedFile(
                        old,
                        FileContent.Inline.of(new Value.Text(text.toString())),
                        (dropExpired ? "drops expired CAs, and trusts " : "also trusts ")
                                + names(missing)));
    }

    private Optional<RenewedFile> alone(String option) throws Failure {
        List<X509Certificate> gone = new ArrayList<>(present(option));
        gone.removeAll(certificates(option));
        return gone.isEmpty()
                ? Optional.empty()
                : Optional.of(sent(option, "no longer trusts " + names(gone)));
    }

    private Optional<RenewedFile> exchanged(String option) throws Failure {
        RenewedFile file =
                sent(
                        option,
                        option.endsWith("key-file")
                                ? "its new key"
                                : "a new certificate, good until "
                                        + certificates(option)
                                                .getFirst()
                                                .getNotAfter()
                                                .toInstant());
        return file.content().sha256().equals(file.old().sha256())
                ? Optional.empty()
                : Optional.of(file);
    }

    private RenewedFile sent(String option, String words) {
        PemReader file = given(option).orElseThrow();
        byte[] bytes = file.text().getBytes(StandardCharsets.ISO_8859_1);
        return new RenewedFile(
                now.file(option).orElseThrow(),
                new FileContent.Local(Path.of(file.name()), Sha256.of(bytes), bytes.length),
                words);
    }

    private static String names(List<X509Certificate> authorities) {
        return String.join(
                "; ",
                authorities.stream()
                        .map(a ->
                                a.getSubjectX500Principal().getName()
                                        + ", good until "
                                        + a.getNotAfter().toInstant())
                        .toList());
    }

    private static String pem(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(LINE, new byte[] {'\n'})
                            .encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e); // it was read from this very form
        }
    }
}
