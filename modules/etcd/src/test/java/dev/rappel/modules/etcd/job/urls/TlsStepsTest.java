package dev.rappel.modules.etcd.job.urls;

import static dev.rappel.modules.etcd.job.urls.TestUrls.member;
import static dev.rappel.modules.etcd.job.urls.TestUrls.plain;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TlsStepsTest {
    private static final String FILES =
            "--cert-file=/c --key-file=/k --trusted-ca-file=/a --peer-cert-file=/c --peer-key-file=/k --peer-trusted-ca-file=/a";
    private static final String BOTH = "http://10.0.0.1:2379,https://10.0.0.1:2379";

    private static TlsSteps steps(MemberUrls member, boolean closes) throws Exception {
        return TlsSteps.of(member, List.of(member), Path.of("certificates"), closes);
    }

    @Test
    void tls_is_offered_on_each_listener_but_not_advertised() throws Exception {
        assertThat(steps(plain(FILES), false).offer())
                .isEqualTo(Map.of(
                        "listen-client-urls",
                        "http://10.0.0.1:2379,http://127.0.0.1:2379,https://10.0.0.1:2379,https://127.0.0.1:2379"));
    }

    /** Earlier releases advertised both schemes between the two runs. */
    @ParameterizedTest
    @ValueSource(strings = {"http://10.0.0.1:2379", BOTH})
    void closing_advertises_https_and_leaves_the_metrics(String advertised) throws Exception {
        TlsSteps steps = steps(
                plain(
                        FILES,
                        "--listen-client-urls=" + BOTH,
                        "--advertise-client-urls=" + advertised,
                        "--listen-metrics-urls=http://10.0.0.1:2381"),
                true);

        assertThat(steps.offer()).isEmpty();
        assertThat(steps.requireTls())
                .isEqualTo(Map.of(
                        "listen-client-urls",
                        "https://10.0.0.1:2379",
                        "advertise-client-urls",
                        "https://10.0.0.1:2379",
                        "client-cert-auth",
                        "true"));
    }

    @Test
    void tls_on_loopback_alone_does_not_allow_closing() throws Exception {
        assertThat(TlsCheck.ofSetup(plain("--listen-client-urls=http://10.0.0.1:2379,https://127.0.0.1:2379"), true))
                .isPresent();
        assertThat(TlsCheck.ofSetup(plain("--listen-client-urls=" + BOTH), true))
                .isEmpty();
    }
}
