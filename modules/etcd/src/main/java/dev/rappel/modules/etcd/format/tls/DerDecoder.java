package dev.rappel.modules.etcd.format.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/** Decodes the content of a PEM block as Go's crypto/x509 does, whatever the block's label says. */
final class DerDecoder {
    private static final Set<ASN1Encodable> CURVES = Set.of(
            SECObjectIdentifiers.secp224r1,
            SECObjectIdentifiers.secp256r1,
            SECObjectIdentifiers.secp384r1,
            SECObjectIdentifiers.secp521r1);
    private static final Map<String, String> KEY_ALGORITHMS = Map.of(
            PKCSObjectIdentifiers.rsaEncryption.getId(),
            "RSA",
            X9ObjectIdentifiers.id_ecPublicKey.getId(),
            "EC",
            "1.3.101.112",
            "Ed25519");
    private static final int MIN_RSA_BITS = 1024;
    private static final int MIN_CURVE_BITS = 256;

    private DerDecoder() {}

    /** @throws CertificateException whose message says what the block is instead */
    static X509Certificate certificate(byte[] der) throws CertificateException {
        Certificate structure;
        try {
            structure = Certificate.getInstance(der);
        } catch (RuntimeException malformed) {
            throw new CertificateException("is not a certificate, or is damaged", malformed);
        }
        if (structure == null) {
            throw new CertificateException("is empty");
        }
        AlgorithmIdentifier key = structure.getSubjectPublicKeyInfo().getAlgorithm();
        if (key.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)
                && (key.getParameters() == null || !CURVES.contains(key.getParameters()))) {
            throw new CertificateException("has a key on an unsupported curve, or with explicit curve parameters");
        }
        try {
            // The JDK rejects an empty subject unless the names are marked as critical, and Go does not.
            CertificateFactory factory = structure.getSubject().getRDNs().length == 0
                    ? CertificateFactory.getInstance("X.509", new BouncyCastleProvider())
                    : CertificateFactory.getInstance("X.509");
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException malformed) {
            throw new CertificateException("is a damaged certificate", malformed);
        }
    }

    /** Whether Go's TLS can present a certificate with this key. */
    static boolean isUsableInHandshake(X509Certificate leaf) {
        String algorithm = SubjectPublicKeyInfo.getInstance(leaf.getPublicKey().getEncoded())
                .getAlgorithm()
                .getAlgorithm()
                .getId();
        return KEY_ALGORITHMS.containsKey(algorithm)
                && switch (leaf.getPublicKey()) {
                    case RSAPublicKey key -> key.getModulus().bitLength() >= MIN_RSA_BITS;
                    case ECPublicKey key ->
                        key.getParams().getCurve().getField().getFieldSize() >= MIN_CURVE_BITS;
                    default -> true;
                };
    }

    /** Returns a key in PKCS#1, PKCS#8 or SEC1; empty for anything else. */
    static Optional<PrivateKey> privateKey(byte[] der) {
        try (ASN1InputStream input = new ASN1InputStream(der)) {
            PrivateKeyInfo key = asPkcs8(ASN1Sequence.getInstance(input.readObject()));
            String algorithm = KEY_ALGORITHMS.get(
                    key.getPrivateKeyAlgorithm().getAlgorithm().getId());
            return algorithm == null
                    ? Optional.empty()
                    : Optional.of(KeyFactory.getInstance(algorithm)
                            .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded())));
        } catch (IOException | GeneralSecurityException | RuntimeException malformed) {
            // Its message may contain parts of the key.
            return Optional.empty();
        }
    }

    /** The three formats differ in their second field. */
    private static PrivateKeyInfo asPkcs8(ASN1Sequence key) throws IOException {
        return switch (key.getObjectAt(1)) {
            case ASN1Sequence _ -> PrivateKeyInfo.getInstance(key);
            case ASN1OctetString _ ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(
                                X9ObjectIdentifiers.id_ecPublicKey,
                                ECPrivateKey.getInstance(key).getParametersObject()),
                        key);
            default ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                        RSAPrivateKey.getInstance(key));
        };
    }
}
