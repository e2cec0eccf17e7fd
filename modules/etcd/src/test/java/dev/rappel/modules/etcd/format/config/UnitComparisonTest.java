package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnitComparisonTest {
    private static final String LOADED =
            "{ path=/bin/etcd ; argv[]=/bin/etcd --name a b --data-dir=/d/$X ; ignore_errors=no ; pid=0 }";

    private static UnitSettings unit(String text) {
        return new UnitSettings(List.of(new ConfigSources.TextFile("/etc/etcd.service", text)), Map.of("i", "a"));
    }

    private static Optional<String> difference(String text, String environment) {
        return UnitComparison.difference(unit(text), name -> name.equals("ExecStart") ? LOADED : environment);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void line_ends_and_a_byte_order_mark_make_no_difference(String end) {
        String text =
                "\uFEFF[Service]\nExecStart=-/bin/etcd \\\n --name \"%i \\\n b\" \\\n# comment\n --data-dir=/d/$X\nEnvironment=ETCD_A=1\n";

        assertThat(difference(text.replace("\n", end), "ETCD_A=1")).isEmpty();
    }

    @Test
    void a_lost_argument_or_variable_is_a_difference() {
        String command = "[Service]\nExecStart=/bin/etcd --name a b --data-dir=/d/$X\n";

        assertThat(difference("[Service]\nExecStart=/bin/etcd --name a b\n", ""))
                .contains("ExecStart");
        assertThat(difference("", "")).contains("ExecStart");
        assertThat(difference(command, "ETCD_A=1")).contains("Environment");
        assertThat(difference(command + "Environment=ETCD_A=1", "ETCD_A=12")).contains("Environment");
    }

    /** As in systemd 239, which RHEL 8 has. */
    @Test
    void a_value_with_spaces_may_be_unprintable() {
        String command = "[Service]\nExecStart=/bin/etcd --name a b --data-dir=/d/$X\nEnvironment=ETCD_A=1 ";

        assertThat(difference(command + "\"ETCD_B=x y\"", "ETCD_A=1 [unprintable]"))
                .isEmpty();
        assertThat(difference(command + "ETCD_B=x", "ETCD_A=1 [unprintable]")).contains("Environment");
        assertThat(difference(command + "\"ETCD_B=x y\"", "ETCD_A=1")).contains("Environment");
    }

    @Test
    void a_credential_is_a_copy_of_its_file_or_of_one_in_its_directory() {
        UnitCredentials credentials = new UnitCredentials(
                "etcd.service",
                unit(
                        "[Service]\nLoadCredential=tls:/etc/tls/\nLoadCredential=tls_key:/etc/%i.key\nLoadCredential=stored\n"));

        assertThat(credentials.source("/run/credentials/etcd.service/tls_key")).contains("/etc/a.key");
        assertThat(credentials.source("/run/credentials/etcd.service/tls_ca.pem"))
                .contains("/etc/tls/ca.pem");
        assertThat(credentials.source("/run/credentials/etcd.service/stored")).isEmpty();
        assertThat(credentials.source("/run/credentials/other.service/tls_key")).isEmpty();
    }
}
