package dev.rappel.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ModulesTest {
    @ParameterizedTest
    @CsvSource({
        "copy, copy",
        "ansible.builtin.copy, copy",
        "ansible.posix.sysctl, sysctl",
        "systemd_service, systemd",
        "ansible.builtin.systemd_service, systemd",
        "ansible.builtin.apt, package",
        "community.general.zypper, package",
        "community.general.ufw, community.general.ufw",
    })
    void ansibles_names_of_a_module_are_known(String written, String plain) {
        assertThat(Modules.plainName(written)).isEqualTo(plain);
    }
}
