package dev.rappel.modules.tls;

import dev.rappel.engine.text.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/**
 * A PEM text of certificates or of a private key, in any form that servers accept: PKCS#8, PKCS#1
 * and SEC1.
 *
 * @param name where it is from, for messages
 * @param text the whole file; never shown
 */
public record PemReader(String name, String text) {
    private static final Pattern CERTIFICATE =
            Pattern.compile("(?ms)^-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");

    /** Reads a file. */
    public PemReader(String name, byte[] bytes) {
        this(name, new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Never what is in it. */
    @Override
    public String toString() {
        return name;
    }

    /** All certificates in it, at least one. */
    public List<X509Certificate> certificates() throws Failure {
        try {
            List<X509Certificate> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(
                                    new ByteArrayInputStream(
                                            certificateBlocks()
                                                    .getBytes(StandardCharsets.ISO_8859_1)))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            if (found.isEmpty()) {
                throw unusable("there is no certificate in it");
            }
            return found;
        } catch (CertificateException e) {
            throw unusable("it is not a PEM file of certificates").cause(e);
        }
    }

    /** The text without other blocks, such as a key, which Go skips and Java does not. */
    private String certificateBlocks() {
        String blocks =
                CERTIFICATE
                        .matcher(text)
                        .results()
                        .map(block -> block.group() + "\n")
                        .collect(Collectors.joining());
        return blocks.isEmpty() ? text : blocks;
    }

    /** The first private key in it. */
    public PrivateKey privateKey() throws Failure {
        if (text.contains("ENCRYPTED")) {
            throw unusable("the key in it is encrypted")
                    .help("write it without a passphrase: openssl pkey -in FILE -out plain.key");
        }
        try (PEMParser blocks = new PEMParser(new StringReader(text))) {
            for (Object block = blocks.readObject(); block != null; block = blocks.readObject()) {
                switch (block) {
                    case PrivateKeyInfo key -> {
                        return decode(key);
                    }
                    case PEMKeyPair pair -> {
                        return decode(pair.getPrivateKeyInfo());
                    }
                    default -> {} // old openssl puts a block EC PARAMETERS before the key
                }
            }
        } catch (IOException | RuntimeException e) {
            // The parser's own words may hold parts of the key.
            throw unusable("its private key is damaged");
        }
        throw unusable("there is no private key in it");
    }

    private PrivateKey decode(PrivateKeyInfo key) throws Failure, IOException {
        PKCS8EncodedKeySpec pkcs8 = new PKCS8EncodedKeySpec(key.getEncoded());
        for (String kind : List.of("EC", "RSA", "Ed25519")) {
            try {
                return KeyFactory.getInstance(kind).generatePrivate(pkcs8);
            } catch (GeneralSecurityException e) {
                // The next kind; what is of no kind is told below.
            }
        }
        throw unusable("its private key is damaged, or neither RSA nor EC nor Ed25519");
    }

    private Failure unusable(String why) {
        return Failure.of(Failure.Kind.INVALID, "cannot use " + name).why(why);
    }
}
