package dev.rappel.testkit;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** An in-memory CA. A negative remaining validity gives an expired certificate. */
public final class TestCa {
    /** A certificate and its key, as PEM. */
    public record Identity(String certificate, String key) {
        public List<X509Certificate> chain() throws Failure {
            return new PemReader("certificate", certificate).certificates();
        }

        /** Returns a context that presents this certificate. */
        public SSLContext serverContext() throws IOException, GeneralSecurityException, Failure {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    new PemReader("key", key).privateKey(),
                    new char[0],
                    chain().toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, new char[0]);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(keys.getKeyManagers(), null, null);
            return tls;
        }
    }

    private final X500Principal name;
    private final KeyPair own;

    public TestCa(String name) throws Exception {
        this(name, newKey());
    }

    public TestCa(String name, KeyPair keys) {
        this.name = new X500Principal("CN=" + name);
        this.own = keys;
    }

    /** Returns a self-signed certificate without extensions. */
    public static Identity selfSigned(String name, Duration left) throws Exception {
        TestCa self = new TestCa(name);
        return self.identity(self.builder(self.name, self.own, left), self.own);
    }

    private static KeyPair newKey() throws Exception {
        return KeyPairGenerator.getInstance("EC").generateKeyPair();
    }

    public String certificate() throws Exception {
        return certificate(this);
    }

    /** This CA's certificate, signed by another CA. */
    public String certificate(TestCa by) throws Exception {
        return certificate(by, Duration.ofDays(1000));
    }

    public String certificate(TestCa by, Duration left) throws Exception {
        JcaX509v3CertificateBuilder builder = by.builder(name, own, left);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        return by.signed(builder);
    }

    /** A self-signed one that is restricted to an extended key usage. */
    public String certificate(Duration left, KeyPurposeId usage) throws Exception {
        JcaX509v3CertificateBuilder builder = builder(name, own, left);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usage));
        return signed(builder);
    }

    /** A self-signed one that may sign only these names. */
    public String constrainedCertificate(GeneralName... permitted) throws Exception {
        JcaX509v3CertificateBuilder builder = builder(name, own, Duration.ofDays(1000));
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(
                Extension.nameConstraints,
                true,
                new NameConstraints(
                        Stream.of(permitted).map(GeneralSubtree::new).toArray(GeneralSubtree[]::new), null));
        return signed(builder);
    }

    public PrivateKey key() {
        return own.getPrivate();
    }

    public String expiredCertificate() throws Exception {
        return certificate(Duration.ofDays(-1), KeyPurposeId.anyExtendedKeyUsage);
    }

    /** One without extensions, as {@code openssl x509 -req -signkey} makes it; ends tomorrow. */
    public String plainCertificate() throws Exception {
        Instant now = Instant.now();
        return pem(
                "CERTIFICATE",
                new JcaX509v1CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minus(Duration.ofDays(1))),
                                Date.from(now.plus(Duration.ofDays(1))),
                                name,
                                own.getPublic())
                        .build(signer())
                        .getEncoded());
    }

    public Identity issue(String host, Duration left, KeyPurposeId... purposes) throws Exception {
        return issue(host, newKey(), left, purposes);
    }

    /** @param host a name or an IP address */
    public Identity issue(String host, KeyPair key, Duration left, KeyPurposeId... purposes) throws Exception {
        int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
        JcaX509v3CertificateBuilder builder = builder(new X500Principal("CN=" + host), key, left);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(type, host)));
        if (purposes.length > 0) {
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        }
        return identity(builder, key);
    }

    private Identity identity(JcaX509v3CertificateBuilder builder, KeyPair key) throws Exception {
        return new Identity(signed(builder), pem("PRIVATE KEY", key.getPrivate().getEncoded()));
    }

    private JcaX509v3CertificateBuilder builder(X500Principal subject, KeyPair key, Duration left) {
        Instant end = Instant.now().plus(left);
        return new JcaX509v3CertificateBuilder(
                name,
                BigInteger.valueOf(System.nanoTime()),
                Date.from(end.minus(Duration.ofDays(2000))),
                Date.from(end),
                subject,
                key.getPublic());
    }

    private String signed(JcaX509v3CertificateBuilder builder) throws Exception {
        return pem("CERTIFICATE", builder.build(signer()).getEncoded());
    }

    private ContentSigner signer() throws Exception {
        return new JcaContentSignerBuilder(key().getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA")
                .build(key());
    }

    private static String pem(String kind, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, text);
    }
}
