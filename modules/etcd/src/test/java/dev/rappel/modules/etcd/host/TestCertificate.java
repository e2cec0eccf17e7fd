package dev.rappel.modules.etcd.host;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate that confirms itself, and its key, as PEM.
 *
 * @param certificate good from ten days before its end
 */
public record TestCertificate(String certificate, String key) {
    public static TestCertificate endingIn(Duration left) throws Exception {
        KeyPair own = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X500Principal name = new X500Principal("CN=member");
        Instant end = Instant.now().plus(left);
        var builder = new JcaX509v3CertificateBuilder(
                name, BigInteger.ONE, Date.from(end.minus(Duration.ofDays(10))), Date.from(end), name, own.getPublic());
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(own.getPrivate());
        return new TestCertificate(
                pem("CERTIFICATE", builder.build(signer).getEncoded()),
                pem("PRIVATE KEY", own.getPrivate().getEncoded()));
    }

    private static String pem(String kind, byte[] der) {
        String text = Base64.getMimeEncoder().encodeToString(der);
        return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(kind, text);
    }
}
