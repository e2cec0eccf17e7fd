package dev.rappel.lab.cluster;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A cluster's CA, stored in a local directory together with this machine's client certificate. Member certificates
 * come from {@link #issue}.
 *
 * <p>Certificates are encoded by BouncyCastle but signed by the JDK, so no security provider needs to be registered.
 */
public final class CertificateAuthority {
    private static final String SERVER_AUTH = KeyPurposeId.id_kp_serverAuth.getId();
    private static final String CLIENT_AUTH = KeyPurposeId.id_kp_clientAuth.getId();
    static final Duration VALIDITY = Duration.ofDays(3650);
    private static final int CA_USAGE = KeyUsage.keyCertSign | KeyUsage.cRLSign;
    private static final X500Principal NAME = new X500Principal("CN=etcd-ca");

    private final Path directory;
    private final KeyFormat format;
    private final KeyPair key;
    private final X509Certificate certificate;
    private final Clock clock;

    private CertificateAuthority(
            Path directory, KeyFormat format, KeyPair key, X509Certificate certificate, Clock clock) {
        this.directory = directory;
        this.format = format;
        this.key = key;
        this.certificate = certificate;
        this.clock = clock;
    }

    /** A PEM certificate and its private key, which must not be logged. */
    public record Identity(String certificate, String key) {
        @Override
        public String toString() {
            return "an identity";
        }
    }

    /** Generates a new CA and this machine's client certificate, replacing any in the directory. */
    public static CertificateAuthority create(Path directory, KeyFormat format, Clock clock) throws Failure {
        KeyPair key = KeyPem.newKeyFor(format);
        CertificateAuthority pki = new CertificateAuthority(
                directory, format, key, caCertificate(format, key, newTerms(CA_USAGE, clock)), clock);
        Identity client = pki.issue("rappel-lab", List.of(), pki.newKey());
        // The CA key never leaves this machine, so it is always stored as PKCS#8.
        AtomicFile.writeSecret(directory.resolve("ca-key.pem"), KeyPem.of(KeyFormat.PKCS8, key));
        AtomicFile.writePublic(pki.ca(), pki.caText());
        AtomicFile.writePublic(pki.client(), client.certificate());
        AtomicFile.writeSecret(pki.clientKey(), client.key());
        return pki;
    }

    /** Loads the CA that {@link #create} stored in the directory. */
    static CertificateAuthority open(Path directory, KeyFormat format, Clock clock) throws Failure {
        try {
            X509Certificate certificate = parse(Files.readString(directory.resolve("ca.pem")));
            String pem = Files.readString(directory.resolve("ca-key.pem"));
            var spec = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", "")));
            var factory = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm());
            KeyPair key = new KeyPair(certificate.getPublicKey(), factory.generatePrivate(spec));
            return new CertificateAuthority(directory, format, key, certificate, clock);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the cluster's CA in " + directory)
                    .why(String.valueOf(e.getMessage()))
                    .help("recreate the cluster")
                    .cause(e);
        }
    }

    /** Returns the path of the CA certificate. */
    public Path ca() {
        return directory.resolve("ca.pem");
    }

    /** Returns the path of this machine's client certificate. */
    public Path client() {
        return directory.resolve("client.pem");
    }

    /**
     * Returns the path of the client key, which has the requested format and is readable only by
     * its owner.
     */
    public Path clientKey() {
        return directory.resolve("client-key.pem");
    }

    /** Returns the CA certificate as PEM. */
    public String caText() throws Failure {
        return KeyPem.pem(certificate);
    }

    /** Returns this CA's certificate in DER, with the validity period and key usage of another CA. */
    public byte[] caLike(CertificateTerms other) throws Failure {
        // The certificates that it has issued refer to its serial number.
        var terms = new CertificateTerms(
                certificate.getSerialNumber(), other.notBefore(), other.notAfter(), other.keyUsage());
        try {
            return caCertificate(format, key, terms).getEncoded();
        } catch (GeneralSecurityException e) {
            throw generationFailure(e);
        }
    }

    /** Returns the terms of this CA's certificate. */
    public CertificateTerms caTerms() {
        return CertificateTerms.of(certificate);
    }

    /** Returns the CA key as PEM, for tools that issue their own certificates. */
    String keyText() {
        return KeyPem.of(KeyFormat.PKCS8, key);
    }

    /** Generates a key pair for this CA's key format. */
    public KeyPair newKey() {
        return KeyPem.newKeyFor(format);
    }

    /**
     * Issues a certificate. If names are given, the certificate is valid for both server and client authentication,
     * because etcd connects to itself with its server certificate and peers act in both roles. Otherwise it is valid
     * for client authentication only.
     *
     * @param names IP addresses and host names
     * @param keyPair the subject's key pair
     */
    public Identity issue(String commonName, List<String> names, KeyPair keyPair) throws Failure {
        List<String> usages = names.isEmpty() ? List.of(CLIENT_AUTH) : List.of(SERVER_AUTH, CLIENT_AUTH);
        return issue(new X500Principal("CN=" + commonName), names, usages, newTerms(keyPair), keyPair);
    }

    /** Returns a new serial number, the default validity period and the key usage that TLS needs for this key. */
    public CertificateTerms newTerms(KeyPair keyPair) {
        return newTerms(
                KeyUsage.digitalSignature | (keyPair.getPublic() instanceof RSAKey ? KeyUsage.keyEncipherment : 0),
                clock);
    }

    /**
     * Issues a certificate.
     *
     * @param usages the OIDs of the extended key usages; empty for no restriction
     */
    public Identity issue(
            X500Principal subject, List<String> names, List<String> usages, CertificateTerms terms, KeyPair keyPair)
            throws Failure {
        try {
            var ids = new JcaX509ExtensionUtils();
            JcaX509v3CertificateBuilder builder = builder(subject, keyPair, terms);
            if (!usages.isEmpty()) {
                builder.addExtension(Extension.extendedKeyUsage, false, purposes(usages));
            }
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(certificate));
            if (!names.isEmpty()) {
                // RFC 5280 requires the extension to be critical if the subject is empty.
                builder.addExtension(
                        Extension.subjectAlternativeName, subject.getName().isEmpty(), subjectAltNames(names));
            }
            return new Identity(KeyPem.pem(signed(builder, format, key)), KeyPem.of(format, keyPair));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw generationFailure(e);
        }
    }

    /** Returns a revocation list in DER. It is assembled here because BouncyCastle's builder only writes version 2. */
    public byte[] revocationList(CrlTerms terms) throws Failure {
        try {
            ContentSigner signer = new JcaContentSignerBuilder(KeyPem.signature(format)).build(key.getPrivate());
            Time issued = new Time(Date.from(terms.thisUpdate()));
            ASN1EncodableVector fields = new ASN1EncodableVector();
            if (terms.version() > 1) {
                fields.add(new ASN1Integer(1));
            }
            fields.add(signer.getAlgorithmIdentifier());
            fields.add(X500Name.getInstance(NAME.getEncoded()));
            fields.add(issued);
            terms.nextUpdate().ifPresent(next -> fields.add(new Time(Date.from(next))));
            if (!terms.revoked().isEmpty()) {
                fields.add(sequence(terms.revoked().stream()
                        .map(serial -> sequence(new ASN1Integer(serial), issued))
                        .toArray(ASN1Encodable[]::new)));
            }
            DERSequence list = new DERSequence(fields);
            try (OutputStream out = signer.getOutputStream()) {
                out.write(list.getEncoded());
            }
            return sequence(list, signer.getAlgorithmIdentifier(), new DERBitString(signer.getSignature()))
                    .getEncoded();
        } catch (IOException | OperatorCreationException e) {
            throw generationFailure(e);
        }
    }

    /**
     * Writes a member's certificates and keys to a directory, under the file names used in member options. Intended
     * for members that the lab does not install itself.
     */
    public void issueMember(Path into, String host, String address) throws Failure {
        KeyPair keyPair = newKey();
        for (String end : List.of("server", "peer")) {
            Identity identity = issue(host, List.of(address, "127.0.0.1", "localhost", host), keyPair);
            AtomicFile.writePublic(into.resolve(end + ".pem"), identity.certificate());
            AtomicFile.writeSecret(into.resolve(end + "-key.pem"), identity.key());
        }
    }

    private static DERSequence sequence(ASN1Encodable... elements) {
        return new DERSequence(elements);
    }

    private static X509Certificate caCertificate(KeyFormat format, KeyPair key, CertificateTerms terms) throws Failure {
        try {
            JcaX509v3CertificateBuilder builder = builder(NAME, key, terms);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key.getPublic()));
            return signed(builder, format, key);
        } catch (CertIOException | GeneralSecurityException | OperatorCreationException e) {
            throw generationFailure(e);
        }
    }

    private static CertificateTerms newTerms(int keyUsage, Clock clock) {
        Instant now = clock.instant();
        return new CertificateTerms(
                new BigInteger(120, new SecureRandom()).setBit(120),
                // Backdated by an hour to tolerate clock skew.
                now.minus(Duration.ofHours(1)),
                now.plus(VALIDITY),
                keyUsage);
    }

    private static JcaX509v3CertificateBuilder builder(X500Principal subject, KeyPair keyPair, CertificateTerms terms)
            throws CertIOException {
        var builder = new JcaX509v3CertificateBuilder(
                NAME,
                terms.serial(),
                Date.from(terms.notBefore()),
                Date.from(terms.notAfter()),
                subject,
                keyPair.getPublic());
        if (terms.keyUsage() != 0) {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(terms.keyUsage()));
        }
        return builder;
    }

    private static X509Certificate signed(JcaX509v3CertificateBuilder builder, KeyFormat format, KeyPair signingKey)
            throws GeneralSecurityException, OperatorCreationException {
        var signer = new JcaContentSignerBuilder(KeyPem.signature(format)).build(signingKey.getPrivate());
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static ExtendedKeyUsage purposes(List<String> oids) {
        return new ExtendedKeyUsage(oids.stream()
                .map(oid -> KeyPurposeId.getInstance(new ASN1ObjectIdentifier(oid)))
                .toArray(KeyPurposeId[]::new));
    }

    private static GeneralNames subjectAltNames(List<String> names) {
        return new GeneralNames(names.stream()
                .map(name -> new GeneralName(
                        name.matches("[0-9.]+|.*:.*") ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new));
    }

    static X509Certificate parse(String pem) throws GeneralSecurityException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    private static Failure generationFailure(Exception e) {
        return Failure.of(Failure.Kind.FAILED, "cannot generate a certificate")
                .why(String.valueOf(e.getMessage()))
                .cause(e);
    }
}
