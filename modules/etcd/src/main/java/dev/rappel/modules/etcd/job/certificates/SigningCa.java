package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.tls.KeyType;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.tls.CaConstraints;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.KeyPairCheck;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A CA whose key is on the control machine. Bouncy Castle encodes the certificates, and the JDK signs them.
 *
 * @param chain its certificate, followed by the others in its file
 */
record SigningCa(List<X509Certificate> chain, PrivateKey key) {
    private static final Duration VALIDITY = Duration.ofDays(3650);

    /** Certificates are backdated by this much, for hosts whose clock is behind. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** A certificate and its key, as PEM. */
    record Issued(String certificate, String key) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    /** @throws Failure of kind INVALID unless the files hold a valid CA and its key */
    static SigningCa read(Path certificate, Path key) throws Failure {
        SigningCa ca = new SigningCa(
                PemReader.read(certificate).certificates(), PemReader.read(key).privateKey());
        if (!KeyPairCheck.of(ca.key, ca.certificate().getPublicKey())) {
            throw Failure.of(Failure.Kind.INVALID, key + " is not the key of " + certificate)
                    .help("set etcd_ca_cert and etcd_ca_key to a CA's certificate and its key");
        }
        if (!CertificateChainCheck.canSign(ca.certificate())) {
            throw Failure.of(Failure.Kind.INVALID, certificate + " cannot sign certificates")
                    .why("it is not a CA, or is not valid now; it ends on " + ca.end())
                    .help(
                            "set etcd_ca_cert and etcd_ca_key to a valid CA, or unset both to have one created; if it replaces the members' CA, add -e etcd_rotate_ca=true");
        }
        return ca;
    }

    /** Generates a CA. Its name is unique, because a rotation has the members trust two. */
    static Issued generate(Instant now) throws Failure {
        X500Principal name = new X500Principal("CN=etcd CA " + Long.toHexString(new SecureRandom().nextLong()));
        try {
            KeyPair pair = KeyType.ECDSA.generate();
            JcaX509v3CertificateBuilder builder = builder(name, name, pair, now, now.plus(VALIDITY));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new Issued(signed(builder, pair.getPrivate()), pem(pair.getPrivate()));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw failure(e);
        }
    }

    X509Certificate certificate() {
        return chain.getFirst();
    }

    /** Returns its certificate and the CAs above it, whose constraints all apply to what it signs. */
    List<X509Certificate> path() {
        return Stream.concat(Stream.of(certificate()), CaConstraints.issuers(certificate(), chain).stream())
                .toList();
    }

    boolean maySign(String name) {
        return CaConstraints.violation(path(), List.of(name)).isEmpty();
    }

    /** Returns why it cannot issue a member's certificate for these names. */
    Optional<HostProblem> refusal(List<String> names) {
        return path().stream()
                .filter(ca -> !CertificateChainCheck.permits(ca, CertificateChainCheck.SERVER_AUTH)
                        || !CertificateChainCheck.permits(ca, CertificateChainCheck.CLIENT_AUTH))
                .findFirst()
                .map(ca -> new HostProblem(
                        "the extended key usage of %s does not permit both serverAuth and clientAuth, which a member needs"
                                .formatted(ca.getSubjectX500Principal().getName()),
                        "set etcd_ca_cert and etcd_ca_key to a CA that permits both"))
                .or(
                        () -> CaConstraints.violation(path(), names)
                                .map(
                                        why -> new HostProblem(
                                                why,
                                                "use permitted names in etcd_address, etcd_client_address and etcd_certificate_names, or another CA")));
    }

    Instant end() {
        return certificate().getNotAfter().toInstant();
    }

    /**
     * Issues a certificate with a new key. It ends no later than the CA does.
     *
     * @param names empty for a client. A member's certificate also permits client authentication, because it dials
     *     its peers and its own gateway with it
     */
    Issued issue(X500Principal subject, List<String> names, KeyType keyType, Instant now, Duration validity)
            throws Failure {
        try {
            KeyPair pair = keyType.generate();
            JcaX509v3CertificateBuilder builder = builder(
                    certificate().getSubjectX500Principal(),
                    subject,
                    pair,
                    now,
                    Collections.min(List.of(now.plus(validity), end())));
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(
                    Extension.keyUsage,
                    true,
                    new KeyUsage(KeyUsage.digitalSignature | (keyType.isRsa() ? KeyUsage.keyEncipherment : 0)));
            builder.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(
                            names.isEmpty()
                                    ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                                    : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                                    }));
            SubjectKeyIdentifier caId =
                    SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(certificate()).getExtensions());
            if (caId != null) {
                builder.addExtension(
                        Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(caId.getKeyIdentifier()));
            }
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(names.stream()
                                .map(name -> new GeneralName(
                                        IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                                .toArray(GeneralName[]::new)));
            }
            StringBuilder certificates = new StringBuilder(signed(builder, key));
            for (X509Certificate ca : chain) {
                if (!ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal())) {
                    certificates.append(pem(ca));
                }
            }
            return new Issued(certificates.toString(), pem(pair.getPrivate()));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw failure(e);
        }
    }

    /** Returns the certificates without any key that their file may also hold. */
    String certificatesAsPem() throws Failure {
        StringBuilder text = new StringBuilder();
        try {
            for (X509Certificate ca : chain) {
                text.append(pem(ca));
            }
        } catch (IOException e) {
            throw failure(e);
        }
        return text.toString();
    }

    private static JcaX509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, KeyPair pair, Instant now, Instant end)
            throws IOException, GeneralSecurityException {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(120, new SecureRandom()).setBit(120),
                Date.from(now.minus(CLOCK_SKEW)),
                Date.from(end),
                subject,
                pair.getPublic());
        builder.addExtension(
                Extension.subjectKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
        return builder;
    }

    private static String signed(JcaX509v3CertificateBuilder builder, PrivateKey signer)
            throws IOException, OperatorCreationException {
        String algorithm = switch (signer.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> "Ed25519";
        };
        return pem(builder.build(new JcaContentSignerBuilder(algorithm).build(signer)));
    }

    static String pem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(
                    object instanceof PrivateKey key ? new PemObject("PRIVATE KEY", key.getEncoded()) : object);
        }
        return text.toString();
    }

    private static Failure failure(Exception e) {
        return Failure.of(Failure.Kind.FAILED, "cannot issue a certificate")
                .why(String.valueOf(e.getMessage()))
                .cause(e);
    }

    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
