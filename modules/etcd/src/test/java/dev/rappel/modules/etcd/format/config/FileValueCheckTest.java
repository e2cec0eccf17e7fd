package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines of configuration files, each tried with etcd 3.5.36, 3.6.17 or 3.7.4. */
final class FileValueCheckTest {
    private static final MinorVersion MINOR = new MinorVersion(3, 7);

    private static Optional<String> mistake(String line) {
        ConfigSources files = TestSources.ofUnit(
                List.of(new ConfigSources.TextFile("/u", "[Service]\nExecStart=/bin/etcd --config-file=/y\n")),
                List.of(),
                Map.of("/y", "data-dir: /d\n" + line.replace("|", "\n  ") + "\n"),
                Optional.empty(),
                Map.of());
        return FileValueCheck.firstError(MemberConfig.of(files, MINOR), MINOR);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "quota-backend-bytes: \"5000000000\"; a number, without quotes or a unit",
                "quota-backend-bytes: 5G; a number",
                "grpc-keepalive-min-time: 5s; nanoseconds",
                "strict-reconfig-check: \"true\"; true or false",
                "enable-pprof: 1; true or false",
                "auto-compaction-retention: 1; quotes around it",
                "metrics: yes # all; quotes around it",
                "log-outputs: stderr; a list",
                "host-whitelist: [a]; a string",
                "client-transport-security:|client-cert-auth: 'false'; true or false"
            })
    void reports_values_of_the_wrong_type(String line, String why) {
        assertThat(mistake(line)).hasValueSatisfying(told -> assertThat(told).contains(why, "/y"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quota-backend-bytes: 5000000000 # 5 GB",
                "snapshot-count: 1_000",
                "max-concurrent-streams: 1000",
                "snapshot-count: ~",
                "strict-reconfig-check: NULL",
                "snapshot-count:   # as usual",
                "grpc-keepalive-min-time: 5000000000",
                "strict-reconfig-check: On",
                "auto-compaction-retention: '1'",
                "auto-compaction-retention: 1h",
                "initial-cluster-token: 1.0.0",
                "log-outputs: [stderr]",
                "log-outputs:|- stderr",
                "wal-dir: null",
                "no-such-key: 5s",
                "socket-options:|reuse-port: true",
                "client-cert-auth: 'yes'",
                "client-transport-security: {client-cert-auth: true, cert-file: /c}"
            })
    void accepts_valid_values(String line) {
        assertThat(mistake(line)).isEmpty();
    }
}
