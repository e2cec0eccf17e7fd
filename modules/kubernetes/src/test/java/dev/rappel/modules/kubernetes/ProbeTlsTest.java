package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.tls.TlsSettings;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.TestCa;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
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
        TestCa.Identity client = TestCa.selfSigned("client", Duration.ofDays(1));
        Files.writeString(file, client.certificate() + client.key());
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
