package dev.rappel.lab.cluster;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** Generates private keys and encodes them as PEM in a {@link KeyFormat}. */
public final class KeyPem {

    private KeyPem() {}

    public static KeyPair newKeyFor(KeyFormat format) {
        try {
            boolean rsa = format == KeyFormat.PKCS1;
            KeyPairGenerator generator = KeyPairGenerator.getInstance(rsa ? "RSA" : "EC");
            if (rsa) {
                generator.initialize(2048);
            } else {
                generator.initialize(new ECGenParameterSpec("secp256r1"));
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support RSA or P-256", e);
        }
    }

    /** Returns the signature algorithm for keys of this format. */
    static String signature(KeyFormat format) {
        return switch (format) {
            case PKCS1 -> "SHA256withRSA";
            case PKCS8, SEC1 -> "SHA256withECDSA";
        };
    }

    public static String of(KeyFormat format, KeyPair pair) {
        PrivateKey key = pair.getPrivate();
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(key.getEncoded());
        try {
            return switch (format) {
                case PKCS8 -> pem("PRIVATE KEY", key.getEncoded());
                case PKCS1 ->
                    pem(
                            "RSA PRIVATE KEY",
                            info.parsePrivateKey().toASN1Primitive().getEncoded());
                case SEC1 -> pem("EC PRIVATE KEY", sec1(info, pair).getEncoded());
            };
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode the generated key", e);
        }
    }

    public static String pem(String label, byte[] der) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, der));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /**
     * Builds a SEC1 key that embeds the curve and the public key, as RFC 5915 allows and as cfssl
     * and openssl do. The JDK omits both inside PKCS#8.
     */
    private static ECPrivateKey sec1(PrivateKeyInfo info, KeyPair pair) throws IOException {
        ECPrivateKey bare = ECPrivateKey.getInstance(info.parsePrivateKey());
        ASN1BitString publicKey =
                SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded()).getPublicKeyData();
        ASN1Encodable curve = info.getPrivateKeyAlgorithm().getParameters();
        return new ECPrivateKey(256, bare.getKey(), publicKey, curve);
    }

    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }
}
