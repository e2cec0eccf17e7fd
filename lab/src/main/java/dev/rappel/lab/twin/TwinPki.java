package dev.rappel.lab.twin;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.AtomicFile;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.KeyPem;
import dev.rappel.lab.load.ClientPemFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
            var client = authority.issue(
                    new X500Principal(profile.subject()), names(profile), profile.extendedKeyUsages(), newKey(profile));
            AtomicFile.writePublic(authority.client(), client.certificate());
            AtomicFile.writeSecret(authority.clientKey(), client.key());
        }
        return new TwinPki(authority);
    }

    /** Returns the files that {@link #create} wrote for clients on this machine. */
    static ClientPemFiles clientFiles(Path labDirectory) {
        Path pki = labDirectory.resolve("pki");
        return ClientPemFiles.mutual(pki.resolve("ca.pem"), pki.resolve("client.pem"), pki.resolve("client-key.pem"));
    }

    /** Adds the client files for the twin's own etcdctl. */
    void addClientTo(FileArchive archive) throws Failure {
        for (Path file : List.of(authority.ca(), authority.client(), authority.clientKey())) {
            archive.add(new FileAttributes(TwinScripts.TOOLS + "/" + file.getFileName(), 0600, Account.ROOT), file);
        }
    }

    /**
     * Generates a member's key material. Parts that share a file in production share it here.
     *
     * @param address the twin host's address, which is added to the SANs so that this machine can verify the member
     */
    synchronized Map<FileAttributes, byte[]> issue(CapturedTls tls, String address) throws Failure {
        Map<FileAttributes, Set<String>> parts = new LinkedHashMap<>();
        Map<String, KeyPair> keys = new HashMap<>();
        Set<String> issued = new HashSet<>();
        for (CapturedKeyPair pair : tls.keyPairs()) {
            CertificateProfile profile = pair.profile();
            if (issued.add(pair.certificate().path())) {
                List<String> names = new ArrayList<>(names(profile));
                if (!names.isEmpty()) {
                    names.add(address);
                }
                var identity = authority.issue(
                        new X500Principal(profile.subject()),
                        names,
                        profile.extendedKeyUsages(),
                        keys.computeIfAbsent(pair.key().path(), _ -> newKey(profile)));
                add(parts, pair.certificate(), identity.certificate());
                add(parts, pair.key(), identity.key());
            }
        }
        for (FileAttributes file : tls.caFiles()) {
            add(parts, file, authority.caText());
        }
        tls.jwtKey().ifPresent(jwt -> {
            // All members share one key, so that each accepts the others' tokens.
            JwtKeyText key = jwtKeys.computeIfAbsent(jwt.signMethod(), TwinPki::newJwtKey);
            jwt.privateKey().ifPresent(file -> add(parts, file, key.privateKey()));
            jwt.publicKey().ifPresent(file -> add(parts, file, key.publicKey()));
        });
        Map<FileAttributes, byte[]> files = new LinkedHashMap<>();
        parts.forEach((file, texts) -> files.put(file, String.join("", texts).getBytes(StandardCharsets.US_ASCII)));
        for (FileAttributes file : tls.revocationLists()) {
            files.put(file, authority.emptyRevocationList());
        }
        return files;
    }

    private static void add(Map<FileAttributes, Set<String>> parts, FileAttributes file, String text) {
        parts.computeIfAbsent(file, _ -> new LinkedHashSet<>()).add(text);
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
