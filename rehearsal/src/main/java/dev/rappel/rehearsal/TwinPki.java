package dev.rappel.rehearsal;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.CertificateTerms;
import dev.rappel.lab.cluster.CrlTerms;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.KeyPem;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.rehearsal.CapturedTls.Encoding;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** The twin's own CA. It issues certificates like production's, which production does not trust. */
final class TwinPki {
    private static final int HMAC_KEY_BYTES = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CertificateAuthority authority;
    private final Map<String, JwtKeyText> jwtKeys = new HashMap<>();

    private record JwtKeyText(String privateKey, String publicKey) {}

    private TwinPki(CertificateAuthority authority) {
        this.authority = authority;
    }

    /** Creates the CA and this machine's client certificate, whose subject is that of the one Rappel used. */
    static TwinPki create(Path labDirectory, Manifest manifest) throws Failure {
        var authority = CertificateAuthority.create(labDirectory.resolve("pki"), KeyFormat.PKCS8, Clock.systemUTC());
        if (manifest.clientCertificate().isPresent()) {
            CertificateProfile profile = manifest.clientCertificate().get();
            KeyPair key = newKey(profile);
            var client = authority.issue(
                    new X500Principal(profile.subject()),
                    names(profile),
                    profile.extendedKeyUsages(),
                    // Production's may be short-lived, and have been renewed since the capture.
                    profile.terms()
                            .filter(terms -> terms.isValidAt(Instant.now()))
                            .orElse(authority.newTerms(key)),
                    key);
            AtomicFile.writePublic(authority.client(), client.certificate());
            AtomicFile.writeSecret(authority.clientKey(), client.key());
        }
        String productionCas = manifest.members().stream()
                .flatMap(member -> member.tls().caFiles().stream())
                .flatMap(ca -> ca.certificates().stream())
                .distinct()
                .collect(Collectors.joining());
        AtomicFile.writePublic(allCas(labDirectory), authority.caText() + productionCas);
        return new TwinPki(authority);
    }

    /** Returns the files that {@link #create} wrote for clients on this machine. */
    static ClientPemFiles clientFiles(Path labDirectory) {
        Path pki = labDirectory.resolve("pki");
        return ClientPemFiles.mutual(pki.resolve("ca.pem"), pki.resolve("client.pem"), pki.resolve("client-key.pem"));
    }

    /** Returns the file with the twin's CA and production's. */
    static Path allCas(Path labDirectory) {
        return labDirectory.resolve("pki").resolve("all-cas.pem");
    }

    /** Adds the client files for the twin's own etcdctl. */
    void addClientTo(FileArchive archive) throws Failure {
        for (Path file : List.of(authority.ca(), authority.client(), authority.clientKey())) {
            archive.add(new FileAttributes(TwinScripts.TOOLS + "/" + file.getFileName(), 0600, Account.ROOT), file);
        }
    }

    /**
     * A member's key material. Production's members can outlive a defect, such as an expired peer certificate, on the
     * connections that they already have. A new cluster cannot form with it, so it starts with a sound substitute.
     *
     * @param initial the files to start with
     * @param defective the files that have a substitute among those, with production's defect
     */
    record KeyFiles(Map<FileAttributes, byte[]> initial, Map<FileAttributes, byte[]> defective) {}

    /**
     * Generates a member's key material. Parts that share a file in production share it here.
     *
     * @param address the twin host's address, which is added to the SANs so that this machine can verify the member
     */
    synchronized KeyFiles issue(CapturedTls tls, String address) throws Failure {
        Instant now = Instant.now();
        Parts parts = new Parts();
        Map<String, KeyPair> keys = new HashMap<>();
        Set<String> issued = new HashSet<>();
        for (CapturedKeyPair pair : tls.keyPairs()) {
            if (issued.add(pair.certificate().path())) {
                KeyPair key = keys.computeIfAbsent(pair.key().path(), _ -> newKey(pair.profile()));
                CertificateTerms terms = pair.profile().terms().orElse(authority.newTerms(key));
                var copy = issue(pair.profile(), address, terms, key);
                var sound = terms.isValidAt(now) ? copy : issue(pair.profile(), address, authority.newTerms(key), key);
                parts.add(pair.certificate(), copy.certificate(), sound.certificate());
                parts.add(pair.key(), copy.key());
            }
        }
        for (CapturedTls.CaFile ca : tls.caFiles()) {
            CertificateTerms terms = ca.terms().orElse(authority.caTerms());
            String copy = encode(ca.encoding(), "CERTIFICATE", authority.caLike(terms));
            boolean isSound = ca.encoding() == Encoding.PEM && terms.isValidAt(now);
            parts.add(ca.file(), copy, isSound ? copy : authority.caText());
            ca.certificates().forEach(pem -> parts.add(ca.file(), pem));
        }
        for (CapturedTls.CrlFile crl : tls.revocationLists()) {
            CrlTerms terms = crl.terms().orElse(CrlTerms.empty(now));
            String copy = encode(crl.encoding(), "X509 CRL", authority.revocationList(terms));
            boolean isSound = crl.encoding() == Encoding.DER
                    && terms.version() > 1
                    && terms.revoked().isEmpty();
            parts.add(crl.file(), copy, isSound ? copy : binary(authority.revocationList(CrlTerms.empty(now))));
        }
        tls.jwtKey().ifPresent(jwt -> {
            // All members share one key, so that each accepts the others' tokens.
            JwtKeyText key = jwtKeys.computeIfAbsent(jwt.signMethod(), TwinPki::newJwtKey);
            jwt.privateKey().ifPresent(file -> parts.add(file, key.privateKey()));
            jwt.publicKey().ifPresent(file -> parts.add(file, key.publicKey()));
        });
        return parts.files();
    }

    private CertificateAuthority.Identity issue(
            CertificateProfile profile, String address, CertificateTerms terms, KeyPair key) throws Failure {
        List<String> names = new ArrayList<>(names(profile));
        if (!names.isEmpty()) {
            names.add(address);
        }
        return authority.issue(new X500Principal(profile.subject()), names, profile.extendedKeyUsages(), terms, key);
    }

    private static String encode(Encoding encoding, String label, byte[] der) {
        return switch (encoding) {
            case PEM -> KeyPem.pem(label, der);
            case DER -> binary(der);
            case INVALID -> "Production's file cannot be parsed.\n";
        };
    }

    private static String binary(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The distinct parts of each file, in order, with one character per byte. */
    private static final class Parts {
        private final Map<FileAttributes, Map<String, String>> substitutes = new LinkedHashMap<>();

        void add(FileAttributes file, String part) {
            add(file, part, part);
        }

        void add(FileAttributes file, String part, String substitute) {
            substitutes.computeIfAbsent(file, _ -> new LinkedHashMap<>()).put(part, substitute);
        }

        KeyFiles files() {
            KeyFiles files = new KeyFiles(new LinkedHashMap<>(), new LinkedHashMap<>());
            substitutes.forEach((file, parts) -> {
                String copy = String.join("", parts.keySet());
                String sound = String.join("", parts.values());
                files.initial().put(file, sound.getBytes(StandardCharsets.ISO_8859_1));
                if (!copy.equals(sound)) {
                    files.defective().put(file, copy.getBytes(StandardCharsets.ISO_8859_1));
                }
            });
            return files;
        }
    }

    private static List<String> names(CertificateProfile profile) {
        return Stream.concat(profile.dnsNames().stream(), profile.ipAddresses().stream())
                .toList();
    }

    private static KeyPair newKey(CertificateProfile profile) {
        return KeyPem.newKeyFor(profile.rsaKey() ? KeyFormat.PKCS1 : KeyFormat.PKCS8);
    }

    private static JwtKeyText newJwtKey(String method) {
        if (method.startsWith("HS")) {
            byte[] secret = new byte[HMAC_KEY_BYTES];
            RANDOM.nextBytes(secret);
            String text = Base64.getEncoder().encodeToString(secret);
            return new JwtKeyText(text, text);
        }
        try {
            KeyPair pair = switch (method) {
                case "EdDSA" -> KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
                case "ES256" -> ecKey("secp256r1");
                case "ES384" -> ecKey("secp384r1");
                case "ES512" -> ecKey("secp521r1");
                default -> KeyPem.newKeyFor(KeyFormat.PKCS1);
            };
            return new JwtKeyText(
                    KeyPem.of(KeyFormat.PKCS8, pair),
                    KeyPem.pem("PUBLIC KEY", pair.getPublic().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot generate a key for " + method, e);
        }
    }

    private static KeyPair ecKey(String curve) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }
}
