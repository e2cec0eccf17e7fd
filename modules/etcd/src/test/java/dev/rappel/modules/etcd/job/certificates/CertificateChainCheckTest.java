package dev.rappel.modules.etcd.job.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.PemReader;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.testkit.TestCa;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

final class CertificateChainCheckTest {
    private final TestCa root = new TestCa("root");
    private final TestCa middle = new TestCa("middle");
    private final String issued = middle.certificate(root);
    private final String leaf = middle.issue("h1", Duration.ofDays(9), KeyPurposeId.id_kp_serverAuth)
            .certificate();

    CertificateChainCheckTest() throws Exception {}

    @Test
    void trusting_any_ca_in_the_chain_is_enough() throws Exception {
        List<X509Certificate> bundle = read(leaf + issued + root.certificate());
        assertThat(CertificateChainCheck.of(bundle, read(root.certificate()))).isTrue();
        assertThat(CertificateChainCheck.of(bundle, read(issued))).isTrue();
        assertThat(CertificateChainCheck.of(read(leaf), read(issued))).isTrue();
    }

    @Test
    void ignores_unrelated_entries_in_the_file() throws Exception {
        String other = new TestCa("other").certificate();
        assertThat(CertificateChainCheck.of(read(leaf + other + issued), read(other + root.certificate())))
                .isTrue();
        assertThat(CertificateChainCheck.of(read(leaf + other + issued), read(other)))
                .isFalse();
        assertThat(CertificateChainCheck.of(read(leaf), read(root.certificate())))
                .isFalse();
    }

    /** As where both were made with the same number of days, one after the other. */
    @Test
    void a_certificate_may_outlive_a_plain_ca() throws Exception {
        assertThat(CertificateChainCheck.of(read(leaf), read(middle.plainCertificate())))
                .isTrue();
    }

    @Test
    void an_expired_ca_confirms_nothing() throws Exception {
        assertThat(CertificateChainCheck.of(read(leaf), read(middle.expiredCertificate())))
                .isFalse();
    }

    private static List<X509Certificate> read(String pem) throws Exception {
        return new PemReader("bundle.pem", pem).certificates();
    }
}
