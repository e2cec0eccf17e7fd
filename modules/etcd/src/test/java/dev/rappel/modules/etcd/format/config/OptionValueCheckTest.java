package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OptionValueCheckTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4 | --log-outputs=/tmp/etcd.log | log-outputs",
                "4 | --log-level=verbose | log-level",
                "5 | --logger=capnslog | logger",
                "6 | --log-level=warning | log-level",
                "5 | --experimental-enable-lease-checkpoint-persist | experimental-enable-lease-checkpoint-persist",
                "5 | --experimental-compact-hash-check-time=0s | experimental-compact-hash-check-time",
                "6 | --log-format=text | log-format",
                "6 | --log-outputs=default,/tmp/etcd.log | log-outputs",
                "6 | --log-outputs=systemd/journal,stderr | log-outputs",
                "6 | --enable-log-rotation | enable-log-rotation",
                "6 | --experimental-corrupt-check-time=1h --corrupt-check-time=2h | experimental-corrupt-check-time",
                "6 | --experimental-initial-corrupt-check --feature-gates=InitialCorruptCheck=true | experimental-initial-corrupt-check",
                "6 | --discovery-token=t | discovery-token",
                "7 | --feature-gates=LeaseCheckpointPersist=true | feature-gates",
                "7 | --compact-hash-check-time=0 | compact-hash-check-time",
                "7 | --heartbeat-interval=0 | heartbeat-interval",
                "7 | --auth-token=jwt,priv-key=/k | auth-token",
                "7 | --auth-token=opaque | auth-token"
            })
    void etcd_exits_with(int minor, String flags, String option) {
        assertThat(rejected(minor, flags, "")).containsExactly(option);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4 | --log-outputs=stderr",
                "4 | --logger=zap --log-outputs=/tmp/etcd.log",
                "5 | --log-level=WARN --auth-token=simple",
                "5 | --experimental-enable-lease-checkpoint --experimental-enable-lease-checkpoint-persist",
                "6 | --enable-log-rotation --log-outputs=stderr,/tmp/etcd.log",
                "6 | --experimental-enable-lease-checkpoint-persist --feature-gates=LeaseCheckpoint=true",
                "6 | --experimental-corrupt-check-time=1h",
                "7 | --compact-hash-check-time=0h30m",
                "7 | --auth-token=jwt,priv-key=/bin/true,sign-method=HS256,ttl=5m",
                "7 | --log-level=${LEVEL}"
            })
    void etcd_starts_with(int minor, String flags) {
        assertThat(rejected(minor, flags, "")).isEmpty();
    }

    @Test
    void lists_in_a_configuration_file_are_read() {
        assertThat(rejected(6, "--config-file=/y", "log-outputs: [default]\ndiscovery-token: ''\n"))
                .isEmpty();
        assertThat(rejected(6, "--config-file=/y", "log-outputs:\n- default\n- stderr\n"))
                .containsExactly("log-outputs");
    }

    private static List<String> rejected(int minor, String flags, String file) {
        MinorVersion version = new MinorVersion(3, minor);
        ConfigSources sources = TestSources.ofUnit(
                List.of(new ConfigSources.TextFile("/u", "[Service]\nExecStart=/bin/etcd " + flags + "\n")),
                List.of(),
                Map.of("/y", file),
                Optional.empty(),
                Map.of());
        return new OptionValueCheck(MemberConfig.of(sources, version), version)
                .rejections()
                .map(rejection -> rejection.setting().name())
                .toList();
    }
}
