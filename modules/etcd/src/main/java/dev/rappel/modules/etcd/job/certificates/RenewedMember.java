package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.tls.CertificateNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's current TLS files and their replacements.
 *
 * @param newFiles the new local files, by option name
 */
record RenewedMember(MemberTlsFiles current, SequencedMap<String, TlsFile> newFiles) {

    /**
     * Matches the member's TLS files with their replacements in the local directory. Each file is looked up by its
     * configured path, or by that path with symbolic links resolved.
     */
    static RenewedMember of(MemberTlsFiles now, Path directory) throws Failure {
        SequencedMap<String, TlsFile> given = new LinkedHashMap<>();
        LocalCertificateDirectory all = new LocalCertificateDirectory(Optional.of(directory));
        for (Map.Entry<String, HostFile> file : now.files().entrySet()) {
            Optional<Path> found = Stream.concat(
                            now.option(file.getKey()).stream(),
                            Stream.of(file.getValue().path()))
                    .flatMap(path -> all.find(now.host(), path).stream())
                    .findFirst();
            if (found.isPresent()
                    && KubernetesClients.isReplaceable(
                            file.getKey(), file.getValue().path())) {
                given.put(file.getKey(), TlsFile.supplied(found.get()));
            }
        }
        return new RenewedMember(now, given);
    }

    Optional<TlsFile> newFiles(String option) {
        return Optional.ofNullable(newFiles.get(option));
    }

    /**
     * Returns the certificates that an option will have after the renewal; empty if it is not set.
     */
    List<X509Certificate> certificates(String option) throws Failure {
        Optional<TlsFile> file = newFiles(option);
        return file.isPresent() ? certificatesIn(file.get(), option) : currentCertificates(option);
    }

    /** Returns both the current and the new CAs of an option. */
    List<X509Certificate> caCertificates(String option) throws Failure {
        List<X509Certificate> all = new ArrayList<>(currentCertificates(option));
        all.addAll(certificates(option));
        return all;
    }

    private List<X509Certificate> currentCertificates(String option) throws Failure {
        Optional<HostFile> old = current.file(option);
        return old.isPresent() ? certificatesIn(old.get().parsed(), option) : List.of();
    }

    private static List<X509Certificate> certificatesIn(TlsFile file, String option) throws Failure {
        return MemberTlsFiles.CA_OPTIONS.contains(option) ? file.cas() : file.chain();
    }

    /** Returns the names and addresses that the server certificate has now, and will not have. */
    List<String> lostNames() throws Failure {
        List<X509Certificate> chain = certificates("cert-file");
        return current.leaf("cert-file").stream()
                .flatMap(old -> CertificateNames.of(old).names().stream())
                .filter(name -> !chain.isEmpty()
                        && !CertificateNames.of(chain.getFirst()).names().contains(name)
                        && !CertificateNames.of(chain.getFirst()).has(name))
                .toList();
    }

    /** Returns the distinct files that a step changes. */
    List<RenewedFile> changes(RenewalStep step) throws Failure {
        SequencedMap<String, RenewedFile> changes = new LinkedHashMap<>();
        for (String option : newFiles.keySet()) {
            boolean isCa = MemberTlsFiles.CA_OPTIONS.contains(option);
            Optional<RenewedFile> change = switch (step) {
                case REPLACE -> isCa ? addNewCas(option, true) : replacement(option);
                case TRUST -> isCa ? addNewCas(option, false) : Optional.empty();
                case CERTIFICATES -> isCa ? Optional.empty() : replacement(option);
                case DROP -> isCa ? dropOldCas(option) : Optional.empty();
                case NONE -> Optional.empty();
            };
            change.ifPresent(c -> changes.putIfAbsent(c.old().path(), c));
        }
        return List.copyOf(changes.values());
    }

    /**
     * Returns the change that appends the new CAs to a CA file, if any are missing.
     *
     * @param dropExpired whether to remove expired CAs from the file
     */
    private Optional<RenewedFile> addNewCas(String option, boolean dropExpired) throws Failure {
        HostFile old = current.file(option).orElseThrow();
        List<X509Certificate> missing = new ArrayList<>(certificates(option));
        missing.removeAll(old.parsed().cas());
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (!old.isReadWhole()) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot add a CA to " + old.path() + " on " + current.host())
                    .why("the file also contains a private key")
                    .help("point " + option + " to a file with only certificates");
        }
        StringBuilder text = new StringBuilder();
        if (dropExpired) {
            old.parsed().cas().stream()
                    .filter(ca -> !Validity.hasExpired(ca, Instant.now()))
                    .forEach(ca -> text.append(pem(ca)));
        } else {
            text.append(old.text()).append(old.text().endsWith("\n") ? "" : "\n");
        }
        missing.forEach(c -> text.append(pem(c)));
        return Optional.of(new RenewedFile(
                old,
                FileContent.Inline.of(new Value.Text(text.toString())),
                (dropExpired ? "drops expired CAs, and trusts " : "also trusts ") + names(missing),
                true));
    }

    private Optional<RenewedFile> dropOldCas(String option) throws Failure {
        List<X509Certificate> removed = new ArrayList<>(currentCertificates(option));
        removed.removeAll(certificates(option));
        return removed.isEmpty() ? Optional.empty() : Optional.of(upload(option, "no longer trusts " + names(removed)));
    }

    private Optional<RenewedFile> replacement(String option) throws Failure {
        RenewedFile file = upload(
                option,
                option.endsWith("key-file")
                        ? "its new key"
                        : "a new certificate, valid until "
                                + certificates(option).getFirst().getNotAfter().toInstant());
        return file.content().sha256().equals(file.old().sha256()) ? Optional.empty() : Optional.of(file);
    }

    private RenewedFile upload(String option, String description) throws Failure {
        TlsFile file = newFiles(option).orElseThrow();
        byte[] bytes = file.text().getBytes(StandardCharsets.ISO_8859_1);
        HostFile old = current.file(option).orElseThrow();
        FileContent whole = new FileContent.Local(Path.of(file.name()), Sha256.of(bytes), bytes.length);
        // The new file takes the mode of the old one, which usually lets everyone read a certificate.
        boolean exposesKey = file.hasPrivateKey()
                && old.isReadWhole()
                && !isKeyFile(old)
                && !whole.sha256().equals(old.sha256());
        return new RenewedFile(
                old,
                exposesKey
                        ? FileContent.Inline.of(new Value.Text(
                                file.chain().stream().map(RenewedMember::pem).collect(Collectors.joining())))
                        : whole,
                exposesKey ? description + "; without the private key in that file" : description,
                MemberTlsFiles.CA_OPTIONS.contains(option)
                        || current.copiedKeyPairs().contains(old));
    }

    private boolean isKeyFile(HostFile file) {
        return current.files().entrySet().stream()
                .anyMatch(other -> HostFile.isKey(other.getKey())
                        && other.getValue().path().equals(file.path()));
    }

    private static String names(List<X509Certificate> caCertificates) {
        return String.join(
                "; ",
                caCertificates.stream()
                        .map(a -> a.getSubjectX500Principal().getName()
                                + ", valid until "
                                + a.getNotAfter().toInstant())
                        .toList());
    }

    private static String pem(X509Certificate certificate) {
        try {
            return SigningCa.pem(certificate);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen: it was parsed from this encoding
        }
    }
}
