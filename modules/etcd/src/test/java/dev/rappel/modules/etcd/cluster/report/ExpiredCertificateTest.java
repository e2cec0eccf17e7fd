package dev.rappel.modules.etcd.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.testkit.Rounds;
import dev.rappel.testkit.TestCa;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose certificate ran out serves nobody, and whoever asks is told why. */
@Tag("shell")
final class ExpiredCertificateTest {

    @TempDir
    private Path temporary;

    private Path directory;
    private TestCa.Identity expired;

    @BeforeEach
    void certificates() throws Exception {
        directory = temporary.toRealPath();
        TestCa ca = new TestCa("authority");
        expired = ca.issue("127.0.0.1", Duration.ofDays(-1));
        Files.writeString(directory.resolve("member.pem"), expired.certificate());
        Files.writeString(directory.resolve("ca.pem"), ca.certificate(ca, Duration.ofDays(1)));
    }

    private String health(int port, Optional<Path> cacert) throws Exception {
        Map<String, String> environment = Map.of(
                "ETCD_LISTEN_CLIENT_URLS", "https://127.0.0.1:" + port,
                "ETCD_CERT_FILE", directory + "/member.pem");
        MemberAccess access = new MemberAccess(
                "etcd",
                Optional.empty(),
                cacert,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        HealthArguments args = new HealthArguments(Duration.ZERO, false, false, false, false, false, true, access);
        try (UnitHere host = new UnitHere(directory, environment)) {
            return Rounds.diff(host, new HealthModule(), ModuleCall.of(args))
                            instanceof Change.Blocked<HealthModule.State> blocked
                    ? blocked.why() + "\n" + blocked.help()
                    : "well";
        }
    }

    @Test
    void where_the_member_itself_tells_whom_to_trust_its_date_counts_all_the_same() throws Exception {
        assertThat(health(1, Optional.empty())).contains("member.pem expired on", "renew the certificate");
    }

    @Test
    void expired_and_expiring_certificates_are_listed() throws Exception {
        Map<String, String> environment =
                Map.of("ETCD_PEER_CERT_FILE", directory + "/member.pem", "ETCD_PEER_TRUSTED_CA_FILE", "ca.pem");
        try (UnitHere host = new UnitHere(directory, environment)) {
            assertThat(CertificateExpiryCheck.expiring(host, MemberAccess.DEFAULTS, Duration.ofDays(30)))
                    .satisfiesExactly(
                            own -> assertThat(own).contains("member.pem expired at", "CN=127.0.0.1"),
                            authority -> assertThat(authority).contains("ca.pem expires at"));
            assertThat(CertificateExpiryCheck.expiring(host, MemberAccess.DEFAULTS, Duration.ofHours(1)))
                    .singleElement()
                    .satisfies(own -> assertThat(own).contains("member.pem"));
        }
    }

    @Test
    void with_a_given_ca_the_handshake_reports_the_expiry() throws Exception {
        SSLContext tls = expired.serverContext();
        try (SSLServerSocket member = (SSLServerSocket)
                tls.getServerSocketFactory().createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> greet(member));
            assertThat(health(member.getLocalPort(), Optional.of(directory.resolve("ca.pem"))))
                    .contains("the member's certificate has expired", "renew the member's cert-file");
        }
    }

    /** Until the socket is closed. */
    private static void greet(SSLServerSocket member) {
        while (!member.isClosed()) {
            try (Socket client = member.accept()) {
                int _ = client.getInputStream().read();
            } catch (IOException refused) {
                // That is what is wanted.
            }
        }
    }

    @Test
    void an_expired_certificate_of_auto_tls_is_recognized() throws Exception {
        Path fixtures = Files.createDirectories(directory.resolve("fixtures/client"));
        Files.writeString(fixtures.resolve("cert.pem"), expired.certificate());
        Map<String, String> environment = Map.of(
                "ETCD_AUTO_TLS", "true", "ETCD_DATA_DIR", directory.toString(), "ETCD_PEER_CERT_FILE", "member.pem");
        try (UnitHere host = new UnitHere(directory, environment)) {
            CertificateExpiryCheck.Certificates found = CertificateExpiryCheck.read(host, MemberAccess.DEFAULTS);
            assertThat(found.earliest())
                    .map(found::autoTlsDirectory)
                    .containsExactly(Optional.of(fixtures.toString()), Optional.empty());
        }
    }
}
