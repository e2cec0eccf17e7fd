package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EtcdOptionsTest {
    @Test
    void parses_booleans_as_go_does() {
        assertThat(List.of("true", "True", "TRUE", "t", "T", "1")).allMatch(EtcdOptions::isOn);
        assertThat(List.of("", "false", "0", "yes", "tRue")).noneMatch(EtcdOptions::isOn);
    }

    @ParameterizedTest
    @CsvSource({
        "--name a, a",
        "-name=a=b, a=b",
        "--name=a --name=b, b",
        "--name -a, -a",
        "--auto-tls --name a, a",
        "--of-a-later-version --name a, a",
        "--of-a-later-version 1 --name a, a",
        "-- --name a,"
    })
    void a_process_and_its_unit_have_the_same_flags(String flags, @Nullable String name) {
        assertThat(EtcdOptions.ofProcess(List.of(("etcd " + flags).split(" ")), List.of())
                        .get("name"))
                .isEqualTo(name);
        assertThat(ofUnit(flags).value("name")).isEqualTo(Optional.ofNullable(name));
    }

    @Test
    void the_last_configuration_file_counts() {
        assertThat(ofUnit("--config-file=/a --config-file=/b").configFile()).hasValue("/b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: a\npeer-transport-security:\n  auto-tls: true\n",
                "{\"name\": \"a\", \"peer-transport-security\": {\"auto-tls\": true}}",
                "name: b\nname: a\npeer-transport-security: {auto-tls: yes}\n",
                "\uFEFFname: a\r\npeer-transport-security:\r\n  auto-tls: On\r\n",
                "name: !!str a\ntls: &tls\n  name: b\n  auto-tls: true\npeer-transport-security:\n  <<: *tls\n"
            })
    void a_file_is_read_in_any_layout(String text) {
        assertThat(EtcdOptions.ofFile("/etcd.yml", text, IllegalArgumentException::new))
                .containsEntry("name", "a")
                .containsEntry("peer-auto-tls", "true");
    }

    @Test
    void an_empty_file_is_valid_but_a_broken_one_is_not() {
        assertThat(EtcdOptions.ofFile("/etcd.yml", "# nothing\n", IllegalArgumentException::new))
                .isEmpty();
        assertThatThrownBy(() -> EtcdOptions.ofFile("/etcd.yml", "name: [a\n", IllegalArgumentException::new))
                .hasMessageStartingWith("line ");
    }

    private static MemberConfig ofUnit(String flags) {
        return TestMember.of(TestMember.unit("[Service]\nExecStart=/bin/etcd " + flags + "\n"))
                .config(EtcdVersions.NEWEST);
    }
}
