package dev.rappel.modules.etcd.certificates;

import dev.rappel.engine.platform.PemReader;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.stream.Stream;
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
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** An authority that signs for tests. */
final class TestAuthority {
    /** A certificate and its key, as PEM. */
    record Identity(String certificate, String key) {}

    private final X500Principal name;
    private final KeyPair own;

    TestAuthority(String name) throws Exception {
        this.name = new X500Principal("CN=" + name);
        this.own = newKey();
    }

    private static KeyPair newKey() throws Exception {
        return KeyPairGenerator.getInstance("EC").generateKeyPair();
    }

    String certificate() throws Exception {
        return certificate(this);
    }

    /** The same, confirmed by another one. */
    String certificate(TestAuthority by) throws Exception {
        return certificate(by, Duration.ofDays(1000));
    }

    String certificate(TestAuthority by, Duration left) throws Exception {
        JcaX509v3CertificateBuilder builder = by.builder(name, own, left);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        return by.signed(builder);
    }

    /** A self-signed one that is restricted to an extended key usage. */
    String certificate(Duration left, KeyPurposeId usage) throws Exception {
        JcaX509v3CertificateBuilder builder = builder(name, own, left);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usage));
        return signed(builder);
    }

    /** A self-signed one that may sign only these names. */
    String constrainedCertificate(GeneralName... permitted) throws Exception {
        JcaX509v3CertificateBuilder builder = builder(name, own, Duration.ofDays(1000));
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(
                Extension.nameConstraints,
                true,
                new NameConstraints(
                        Stream.of(permitted).map(GeneralSubtree::new).toArray(GeneralSubtree[]::new), null));
        return signed(builder);
    }

    SigningCa signer(String chain) throws Exception {
        return new SigningCa(new PemReader("ca.pem", chain).certificates(), own.getPrivate());
    }

    String expiredCertificate() throws Exception {
        return certificate(Duration.ofDays(-1), KeyPurposeId.anyExtendedKeyUsage);
    }

    /** One without extensions, as {@code openssl x509 -req -signkey} makes it; ends tomorrow. */
    String plainCertificate() throws Exception {
        Instant now = Instant.now();
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(own.getPrivate());
        return pem(
                "CERTIFICATE",
                new JcaX509v1CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minus(Duration.ofDays(1))),
                                Date.from(now.plus(Duration.ofDays(1))),
                                name,
                                own.getPublic())
                        .build(signer)
                        .getEncoded());
    }

    Identity issue(String host, Duration left, KeyPurposeId... purposes) throws Exception {
        KeyPair key = newKey();
        JcaX509v3CertificateBuilder builder = builder(new X500Principal("CN=" + host), key, left);
        builder.addExtension(
                Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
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
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(own.getPrivate());
        return pem("CERTIFICATE", builder.build(signer).getEncoded());
    }

    private static String pem(String kind, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, text);
    }
}
