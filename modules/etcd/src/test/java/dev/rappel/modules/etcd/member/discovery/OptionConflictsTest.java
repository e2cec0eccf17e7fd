package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.TestSources;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options with which etcd exit at startup, although it takes each of them by itself. */
final class OptionConflictsTest {
    private static final String GCM = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";

    private static List<String> of(String flags, String environment) {
        return ofUnit("Environment=" + environment + "\nExecStart=/bin/etcd " + flags);
    }

    private static List<String> ofUnit(String lines) {
        return of(lines, Map.of());
    }

    private static List<String> of(String lines, Map<String, String> configFiles) {
        String unit = "[Service]\n" + lines;
        ConfigSources files = TestSources.ofUnit(
                List.of(new ConfigSources.TextFile("/u", unit + "\n")),
                List.of(),
                configFiles,
                Optional.empty(),
                Map.of());
        return OptionConflicts.of(MemberConfig.of(files, new MinorVersion(3, 7)))
                .map(HostProblem::what)
                .toList();
    }

    @Test
    void a_flag_beside_its_variable_is_told_with_both_places() {
        assertThat(of("--name one", "ETCD_NAME="))
                .singleElement()
                .satisfies(what -> assertThat(what).contains("--name is set twice", "as ETCD_NAME", "exit at startup"));
        assertThat(of("--config-file=/x --name one", "ETCD_NAME=one")).isEmpty();
    }

    /** Without a process nobody knows what the shell says besides. */
    @Test
    void a_member_that_is_down_may_have_what_is_missing_from_a_shell() {
        String url = "Environment=ETCD_LISTEN_CLIENT_URLS=https://1.2.3.4:1\n";
        assertThat(ofUnit(url + "ExecStart=/bin/etcd")).isNotEmpty();
        assertThat(ofUnit(url + "ExecStart=/bin/sh -c 'exec etcd $(cat /etc/flags)'"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--cipher-suites=TLS_FOO | unknown cipher suite TLS_FOO",
                "--name=a \"--cipher-suites=" + GCM + ", " + GCM + "\" | a space beside a comma",
                "--cert-file=/c --cipher-suites=TLS_AES_128_GCM_SHA256 | HTTP/2 requires " + GCM,
                "--tls-min-version=TLS1.3 --cipher-suites=" + GCM + " | only TLS 1.3",
                "--listen-peer-urls=https://1.2.3.4:1 --peer-cert-file=/c | requires peer-key-file",
                "--listen-peer-urls=https://1.2.3.4:1 --peer-auto-tls --peer-client-key-file=/c | requires"
                        + " peer-client-cert-file",
                "--election-timeout=499 | at least five times the heartbeat interval (100 ms)",
                "--election-timeout=50001 | maximum election timeout is 50000 ms",
                "--listen-client-urls=http://1.2.3.4:1 | requires advertise-client-urls",
                "--listen-metrics-urls=http://1.2.3.4:1,http://node1:2 | not a hostname",
                "--listen-peer-urls=https://1.2.3.4:1 | requires peer-cert-file and peer-key-file",
                "--listen-peer-urls=http://1.2.3.4:1 --listen-metrics-urls=http://0.0.0.0:1 | uses port 1 too",
                "--tls-min-version=1.2 | TLS1.2 and TLS1.3",
                "--tls-min-version=TLS1.3 --tls-max-version=TLS1.2 | tls-min-version is higher",
                "--auto-compaction-mode=hourly | periodic and revision",
                "--auto-compaction-retention=7d | such as 24h",
                "--initial-cluster=a=http://a:1 --discovery-srv=b | combined with initial-cluster"
            })
    void what_etcd_refuses_is_told(String flags, String why) {
        assertThat(of(flags, "A=b"))
                .singleElement()
                .satisfies(w -> assertThat(w).contains(why));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--cert-file=/c --cipher-suites=TLS_RSA_WITH_AES_256_CBC_SHA," + GCM,
                "--cipher-suites=TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305",
                "--listen-peer-urls=http://1.2.3.4:1 --peer-cert-file=/c",
                "--listen-peer-urls=https://[fd00::1]:1,unix:///run/etcd --peer-auto-tls",
                "--tls-min-version=TLS1.2 --tls-max-version=TLS1.3",
                "--auto-compaction-retention=1h30m --auto-compaction-mode=periodic",
                "--listen-peer-urls=http://1.2.3.4:1 --listen-metrics-urls=http://localhost:1",
                "--election-timeout=500",
                "--election-timeout=${SLOW}",
                "--listen-client-urls=http://localhost:1 --advertise-client-urls=http://%H:1"
            })
    void what_etcd_takes_is_not(String flags) {
        assertThat(of(flags, "A=b")).isEmpty();
    }

    /** Certificates may be written once, for clients and peers. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "client-transport-security: {cert-file: /c, key-file: /k}|peer-transport-security: {cert-file: /c,"
                        + " key-file: /k}",
                "client-transport-security: &tls|  cert-file: /c|  key-file: /k|peer-transport-security: *tls",
                "client-transport-security: &tls|  cert-file: /c|  key-file: /k|peer-transport-security:|  <<: *tls",
                "x-tls: &tls {cert-file: /c, key-file: /k}|client-transport-security: *tls|peer-transport-security:| "
                        + " <<: *tls|  client-cert-auth: true"
            })
    void certificates_of_a_configuration_file_are_found(String keys) {
        String urls = "listen-client-urls: https://1.2.3.4:1\nlisten-peer-urls: https://1.2.3.4:2\n";
        assertThat(of("ExecStart=/bin/etcd --config-file=/y", Map.of("/y", urls + keys.replace("|", "\n") + "\n")))
                .isEmpty();
    }

    /** As templates write what has no value. */
    @Test
    void a_key_that_is_null_says_nothing() {
        String keys = """
            wal-dir: null
            discovery: ~
            discovery-srv: NULL
            tls-min-version: null
            auto-compaction-retention: ~
            initial-cluster: a=http://1.2.3.4:2
            listen-peer-urls: https://1.2.3.4:2
            peer-transport-security: {cert-file: null, key-file: Null, auto-tls: true}
            """;
        assertThat(of("ExecStart=/bin/etcd --config-file=/y", Map.of("/y", keys)))
                .isEmpty();
    }
}
