package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.tls.TlsSettings;
import dev.rappel.testkit.LocalHost;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProbeTlsTest {
    private final Path file;
    private final ProbeTls tls;

    ProbeTlsTest(@TempDir Path directory) {
        file = directory.resolve("client.pem");
        tls = new ProbeTls(
                new LocalHost(),
                Map.of("kubelet-client-certificate", file.toString(), "kubelet-client-key", file.toString()));
    }

    private void writeCertificate() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X500Principal name = new X500Principal("CN=client");
        Date date = Date.from(Instant.EPOCH);
        try (JcaPEMWriter pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            pem.writeObject(new JcaX509v3CertificateBuilder(name, BigInteger.ONE, date, date, name, keys.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
            pem.writeObject(new JcaPKCS8Generator(keys.getPrivate(), null));
        }
    }

    @Test
    void the_anonymous_settings_are_built_once() throws Exception {
        TlsSettings first = tls.anonymous();

        assertThat(tls.anonymous()).isSameAs(first);
    }

    @Test
    void a_certificate_is_kept_until_it_is_discarded() throws Exception {
        assertThat(tls.withCertificate()).isEmpty();
        writeCertificate();
        TlsSettings first = tls.withCertificate().orElseThrow();
        Files.delete(file);

        assertThat(tls.withCertificate()).containsSame(first);
        tls.discardCertificate();
        assertThat(tls.withCertificate()).isEmpty();
    }
}
