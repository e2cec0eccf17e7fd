package dev.rappel.engine.platform;

import dev.rappel.engine.text.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/**
 * Parses PEM certificates and private keys, in the formats that servers accept: PKCS#8, PKCS#1 and
 * SEC1.
 *
 * @param name the source, for messages
 * @param text the file's content; never shown
 */
public record PemReader(String name, String text) {
    /** The most that is read of a file with certificates or keys. */
    public static final long MAX_FILE_BYTES = 1 << 20;

    private static final int MAX_BUNDLE_BYTES = 16 << 20;

    private static final Pattern CERTIFICATE =
            Pattern.compile("(?ms)^-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");
    private static final String WRONG_PASSWORD = "the password does not decrypt its private key";

    /** Creates a reader for a file's bytes. */
    public PemReader(String name, byte[] bytes) {
        this(name, new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Reads a file on this machine. */
    public static PemReader read(Path file) throws Failure {
        return read(file, (int) MAX_FILE_BYTES);
    }

    /** Reads the CAs that this machine trusts. */
    public static PemReader readBundle(Path file) throws Failure {
        return read(file, MAX_BUNDLE_BYTES);
    }

    private static PemReader read(Path file, int limit) throws Failure {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(limit + 1);
            if (bytes.length > limit) {
                throw Failure.of(Failure.Kind.INVALID, "cannot read " + file)
                        .why("the file exceeds the limit of " + (limit >> 20) + " MiB");
            }
            return new PemReader(file.toString(), bytes);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file)
                    .why(
                            e instanceof NoSuchFileException
                                    ? "no such file on the machine that runs rappel"
                                    : String.valueOf(e.getMessage()));
        }
    }

    /** Returns only the name, because the content may be secret. */
    @Override
    public String toString() {
        return name;
    }

    /** Returns all certificates; fails if there are none. */
    public List<X509Certificate> certificates() throws Failure {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(certificateBlocks().getBytes(StandardCharsets.ISO_8859_1)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw unusable("it contains no certificate");
            }
            return found;
        } catch (CertificateException e) {
            throw unusable("it is not a PEM certificate file").cause(e);
        }
    }

    /**
     * Returns only the certificate blocks. Go skips other blocks, such as a key, but Java does not.
     */
    private String certificateBlocks() {
        String blocks = CERTIFICATE
                .matcher(text)
                .results()
                .map(block -> block.group() + "\n")
                .collect(Collectors.joining());
        return blocks.isEmpty() ? text : blocks;
    }

    /** Returns the first private key, which must not be encrypted. */
    public PrivateKey privateKey() throws Failure {
        return privateKey(Optional.empty());
    }

    /** Returns the first private key, and decrypts it with the password if it is encrypted. */
    public PrivateKey privateKey(Optional<String> password) throws Failure {
        if (text.contains("ENCRYPTED") && password.isEmpty()) {
            throw unusable("its private key is encrypted")
                    .help("remove the passphrase: openssl pkey -in FILE -out plain.key");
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
                    case PKCS8EncryptedPrivateKeyInfo key -> {
                        return decode(decrypt(key, password.orElseThrow()));
                    }
                    case PEMEncryptedKeyPair pair -> {
                        return decode(decrypt(pair, password.orElseThrow()));
                    }
                    // Old openssl versions write an EC PARAMETERS block before the key.
                    default -> {}
                }
            }
        } catch (IOException | RuntimeException e) {
            // The parser's message may contain parts of the key.
            throw unusable("its private key is corrupt");
        }
        throw unusable("it contains no private key");
    }

    private PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, String password) throws Failure {
        try {
            return key.decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                    .setProvider(new BouncyCastleProvider())
                    .build(password.toCharArray()));
        } catch (PKCSException e) {
            throw unusable(WRONG_PASSWORD);
        }
    }

    private PrivateKeyInfo decrypt(PEMEncryptedKeyPair pair, String password) throws Failure {
        try {
            return pair.decryptKeyPair(new BcPEMDecryptorProvider(password.toCharArray()))
                    .getPrivateKeyInfo();
        } catch (IOException e) {
            throw unusable(WRONG_PASSWORD);
        }
    }

    private PrivateKey decode(PrivateKeyInfo key) throws Failure, IOException {
        PKCS8EncodedKeySpec pkcs8 = new PKCS8EncodedKeySpec(key.getEncoded());
        for (String kind : List.of("EC", "RSA", "Ed25519")) {
            try {
                return KeyFactory.getInstance(kind).generatePrivate(pkcs8);
            } catch (GeneralSecurityException e) {
                // Try the next algorithm.
            }
        }
        throw unusable("its private key is corrupt, or not RSA, EC or Ed25519");
    }

    private Failure unusable(String why) {
        return Failure.of(Failure.Kind.INVALID, "cannot use " + name).why(why);
    }
}
