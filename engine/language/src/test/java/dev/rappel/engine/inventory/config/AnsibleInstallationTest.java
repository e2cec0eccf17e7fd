package dev.rappel.engine.inventory.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AnsibleInstallationTest {
    @Test
    void the_defaults_are_the_absolute_directories_of_the_path_and_etc() {
        var installation = AnsibleInstallation.of(Map.of("PATH", "/bin::.:/opt/bin", "RAPPEL_ANSIBLE_PATH", ""));

        assertThat(installation.searchPath()).containsExactly(Path.of("/bin"), Path.of("/opt/bin"));
        assertThat(installation.configFile()).hasToString("/etc/ansible/ansible.cfg");
    }

    @Test
    void variables_replace_the_defaults() {
        var installation = AnsibleInstallation.of(
                Map.of("PATH", "/bin", "RAPPEL_ANSIBLE_PATH", "/venv/bin", "RAPPEL_ANSIBLE_ETC", "/venv/etc"));

        assertThat(installation.searchPath()).containsExactly(Path.of("/venv/bin"));
        assertThat(installation.defaultInventory()).hasToString("/venv/etc/hosts");
    }
}
