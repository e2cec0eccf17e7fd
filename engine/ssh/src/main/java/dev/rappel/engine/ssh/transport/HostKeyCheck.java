package dev.rappel.engine.ssh.transport;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.keys.CertificateValidity;
import dev.rappel.engine.ssh.keys.KnownHost;
import dev.rappel.engine.ssh.keys.KnownHosts;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import dev.rappel.engine.ssh.keys.RevokedKeys;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import org.jspecify.annotations.Nullable;

/** Verifies the host key of one connection. */
final class HostKeyCheck implements HostKeyVerifier {
    private static final long HOST_CERTIFICATE = 2;

    private final SshSettings settings;
    private final KnownKeys known;
    private final ConnectFailureExplainer explainer;
    private volatile @Nullable Failure refusal;
    private volatile @Nullable Failure changed;

    /**
     * Loads the known host keys. Called after connecting, because a {@code ProxyCommand} may have
     * just added an entry.
     */
    interface KnownKeys {
        /**
         * @param presented the host's key; empty until it has presented one
         */
        KnownHosts of(Optional<PublicKeyBlob> presented) throws Failure, InterruptedException;
    }

    HostKeyCheck(SshSettings settings, KnownKeys known, ConnectFailureExplainer explainer) {
        this.settings = settings;
        this.known = known;
        this.explainer = explainer;
    }

    /** Returns the failure for a rejected host key, or empty if the key was not rejected. */
    Optional<Failure> refusal() {
        return Optional.ofNullable(refusal);
    }

    /**
     * Whether the connection was allowed despite a changed host key. No password is sent to such a
     * host.
     */
    boolean hasChangedKey() {
        return changed != null;
    }

    /** Returns the failure that the changed key would have caused under strict checking. */
    Optional<Failure> changed() {
        return Optional.ofNullable(changed);
    }

    @Override
    public List<String> findExistingAlgorithms(String host, int port) {
        return known(Optional.empty())
                .map(k -> k.algorithms(settings.knownAs()))
                .orElse(List.of());
    }

    /** Loads the known host keys. Returns empty if they cannot be loaded, in which case the host is rejected. */
    private Optional<KnownHosts> known(Optional<PublicKeyBlob> presented) {
        try {
            return Optional.of(known.of(presented));
        } catch (Failure e) {
            refusal = explainer.unchecked(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public boolean verify(String host, int port, PublicKey key) {
        PublicKey plain = key instanceof Certificate<?> c ? c.getKey() : key;
        Optional<KnownHosts> all = known(Optional.of(PublicKeyBlob.of(plain)));
        if (all.isEmpty() || refusal != null || isRevoked(key, PublicKeyBlob.of(plain))) {
            return false;
        }
        KnownHosts knownHosts = all.get();
        Optional<String> problem = Optional.empty();
        if (key instanceof Certificate<?> certificate) {
            problem = certificateProblem(knownHosts, certificate);
            if (problem.isEmpty()) {
                return true;
            }
            // Like ssh, fall back to checking the certificate's plain key.
        }
        PublicKeyBlob blob = PublicKeyBlob.of(plain);
        KnownHosts.Verdict verdict = knownHosts.check(settings.knownAs(), blob);
        return switch (verdict) {
            case KnownHosts.Verdict.Trusted ignored -> true;
            case KnownHosts.Verdict.Revoked revoked ->
                reject(explainer.revoked(blob, revoked.by().at()));
            case KnownHosts.Verdict.Changed(var others) -> {
                Failure failure = explainer.changed(blob, others);
                if (settings.strictness() == SshSettings.Strictness.OFF) {
                    changed = failure;
                    yield true;
                }
                yield reject(failure);
            }
            case KnownHosts.Verdict.Unknown ignored -> {
                if (settings.strictness() == SshSettings.Strictness.STRICT) {
                    yield reject(explainer.unknown(blob, problem));
                }
                addToKnownHosts(blob);
                yield true;
            }
        };
    }

    /** Whether the key is in {@code RevokedHostKeys}. Also true if that file cannot be read. */
    private boolean isRevoked(PublicKey key, PublicKeyBlob plain) {
        Optional<Path> file = settings.revokedKeys();
        if (file.isEmpty()) {
            return false;
        }
        try {
            RevokedKeys revoked = RevokedKeys.read(file.get());
            boolean has = revoked.has(plain);
            if (key instanceof Certificate<?> certificate) {
                PublicKeyBlob signer = new PublicKeyBlob(certificate.getSignatureKey());
                has |= revoked.has(signer)
                        || revoked.has(new RevokedKeys.Issued(signer, certificate.getSerial(), certificate.getId()));
            }
            return has && !reject(explainer.revoked(plain, file.get().toString()));
        } catch (IOException | RuntimeException e) {
            return !reject(explainer.unreadable(file.get(), e));
        }
    }

    private boolean reject(Failure failure) {
        refusal = failure;
        return false;
    }

    /**
     * Returns why a certificate is invalid, or empty if it is valid. As in OpenSSH 10.3 and later,
     * a certificate without principals matches no host, and principals may be patterns.
     */
    private Optional<String> certificateProblem(KnownHosts knownHosts, Certificate<?> certificate) {
        KnownHosts.HostName host = settings.knownAs();
        PublicKeyBlob signer = new PublicKeyBlob(certificate.getSignatureKey());
        if (knownHosts.findCa(host, signer).isEmpty()) {
            return Optional.of("no @cert-authority entry for this host matches its CA, " + signer.fingerprint());
        }
        if (knownHosts.check(host, signer) instanceof KnownHosts.Verdict.Revoked
                || knownHosts.check(host, PublicKeyBlob.of(certificate.getKey()))
                        instanceof KnownHosts.Verdict.Revoked) {
            return Optional.of("it is revoked");
        }
        if (certificate.getType() != HOST_CERTIFICATE) {
            return Optional.of("it is a user certificate");
        }
        if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("it has critical options, which host certificates do not support: "
                    + String.join(", ", certificate.getCritOptions().keySet()));
        }
        Optional<String> expired = CertificateValidity.problem(certificate);
        if (expired.isPresent()) {
            return expired;
        }
        if (certificate.getValidPrincipals().isEmpty()) {
            return Optional.of("it has no principals (ssh-keygen -n)");
        }
        try {
            return Optional.ofNullable(KeyType.CertUtils.verifyHostCertificate(
                    PublicKeyBlob.of(certificate).bytes(), certificate, host.name()));
        } catch (Buffer.BufferException | SSHRuntimeException e) {
            return Optional.of("it cannot be parsed: " + e.getMessage());
        }
    }

    /** Appends the host key to the user's first known_hosts file. */
    private void addToKnownHosts(PublicKeyBlob key) {
        if (settings.userKnownHosts().isEmpty()) {
            return;
        }
        Path file = settings.userKnownHosts().get(0);
        String name = settings.knownAs().withPort();
        if (settings.hashKnownHosts()) {
            byte[] salt = new byte[20];
            new SecureRandom().nextBytes(salt);
            name = KnownHost.hashed(salt, name);
        }
        String line = name + " " + key.type().orElse("") + " " + key.base64() + "\n";
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                return;
            }
            Path directory = file.toAbsolutePath().getParent();
            if (directory != null) {
                Files.createDirectories(directory);
            }
            boolean endsWithNewline = true;
            if (Files.isRegularFile(file)) {
                byte[] all = Files.readAllBytes(file);
                endsWithNewline = all.length == 0 || all[all.length - 1] == '\n';
            }
            // A single write, so that concurrent appends do not interleave.
            Files.writeString(
                    file,
                    endsWithNewline ? line : "\n" + line,
                    StandardCharsets.ISO_8859_1,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            // Like ssh, accept the host anyway; it will be unknown again next time.
        }
    }
}
