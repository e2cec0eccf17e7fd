package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.ConfigSources.TextFile;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.TestSources;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LeftoverConfigTest {
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/old.conf";
    private static final TextFile UNIT = new TextFile("/lib/systemd/system/etcd.service", """
        [Service]
        Environment=ETCD_NAME=new
        EnvironmentFile=-/etc/default/%p
        ExecStart=/bin/etcd --snapshot-count=5 $DAEMON_ARGS
        """);
    private static final TextFile ENVIRONMENT = new TextFile("/etc/old.env", "ETCD_INITIAL_CLUSTER=old=http://old:1\n");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ExecStart=\nExecStart=/bin/etcd",
                "Environment=ETCD_NAME=old",
                "Environment=ETCD_LISTEN_PEER_URLS=http://10.0.0.9:2390",
                "Environment=ETCD_SNAPSHOT_COUNT=5",
                "Environment=DAEMON_ARGS=--name=old",
                "EnvironmentFile=/etc/old.env"
            })
    void a_drop_in_that_overrides_the_join_is_moved_aside(String line) {
        assertThat(withDropIn(line).overriding()).containsExactly(DROP_IN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Nice=-5", "Environment=ETCD_NAME=new GOGC=50", "Environment=ETCD_MAX_TXN_OPS=256"})
    void any_other_drop_in_stays(String line) {
        assertThat(withDropIn(line).overriding()).isEmpty();
    }

    @Test
    void a_drop_in_that_stays_is_part_of_the_unit() {
        UnitSandbox sandbox = new UnitSandbox(
                withDropIn("DynamicUser=yes\nStateDirectory=%p other:link").unit());

        assertThat(sandbox.privatePath("/var/lib/etcd/wal")).hasValue("/var/lib/private/etcd/wal");
        assertThat(sandbox.privatePath("/var/lib/private/other")).hasValue("/var/lib/private/other");
        assertThat(sandbox.isReadOnly("/var/lib/etcd")).isFalse();
        assertThat(sandbox.isReadOnly("/var/lib/etcd-wal")).isTrue();
    }

    @Test
    void a_local_unit_and_an_optional_environment_file_are_moved_aside() {
        TextFile local = new TextFile("/etc/systemd/system/etcd.service", "[Service]\nExecStart=/opt/etcd\n");
        TextFile optional = new TextFile("/etc/default/etcd", ENVIRONMENT.text());

        assertThat(on(List.of(local), List.of(ENVIRONMENT, optional)).overriding())
                .containsExactly(local.path(), optional.path());
    }

    private static LeftoverConfig withDropIn(String line) {
        return on(List.of(UNIT, new TextFile(DROP_IN, "[Service]\n" + line + "\n")), List.of(ENVIRONMENT));
    }

    private static LeftoverConfig on(List<TextFile> units, List<TextFile> environment) {
        return LeftoverConfig.of(
                sources(units, environment),
                MemberConfig.of(sources(List.of(UNIT), List.of()), new MinorVersion(3, 6)));
    }

    private static ConfigSources sources(List<TextFile> units, List<TextFile> environment) {
        return TestSources.ofUnit(units, environment, Map.of(), Optional.empty(), Map.of("p", "etcd"));
    }
}
