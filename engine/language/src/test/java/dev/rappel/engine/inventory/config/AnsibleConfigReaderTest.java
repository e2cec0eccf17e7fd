package dev.rappel.engine.inventory.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.DiagnosticCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnsibleConfigReaderTest {
    @TempDir
    Path directory;

    private final DiagnosticCollector problems = new DiagnosticCollector();
    private final Map<String, String> environment = new HashMap<>();

    private AnsibleConfig read(String text) throws IOException {
        Files.writeString(directory.resolve("ansible.cfg"), text);
        environment.put("HOME", directory.resolve("home").toString());
        environment.putIfAbsent("RAPPEL_ANSIBLE_ETC", directory.resolve("etc").toString());
        return new AnsibleConfigReader(environment, directory, problems).read(Optional.empty());
    }

    private List<String> reported() {
        return problems.sorted().stream()
                .map(d -> d.code().id() + d.span().map(s -> " " + s.text()).orElse(""))
                .toList();
    }

    @Test
    void reads_the_syntax_of_configparser() throws IOException {
        AnsibleConfig config = read("""
            # comment
            [DEFAULT]
            forks = 7
            [defaults]
            Inventory: a, ; comment
              ~/b
            roles_path = roles:$HOME/more
            remote_user = "ops"
            stdout_callback = yaml
            hash_behaviour = replace
            [privilege_escalation]
            become = Yes
            """);
        assertThat(reported()).isEmpty();
        assertThat(config.list(AnsibleSetting.INVENTORY)).containsExactly(directory + "/a", directory + "/home/b");
        assertThat(config.rolesPath()).containsExactly(directory.resolve("roles"), directory.resolve("home/more"));
        assertThat(config.text(AnsibleSetting.REMOTE_USER)).contains("ops");
        assertThat(config.text(AnsibleSetting.FORKS)).contains("7");
        assertThat(config.isTrue(AnsibleSetting.BECOME)).isTrue();
    }

    @Test
    void the_environment_names_the_file_and_overrides_it() throws IOException {
        Path other = Files.createDirectory(directory.resolve("other"));
        Files.writeString(other.resolve("ansible.cfg"), "[defaults]\nprivate_key_file = key\nremote_user = file\n");
        environment.putAll(
                Map.of("ANSIBLE_CONFIG", "other", "ANSIBLE_REMOTE_USER", "env", "ANSIBLE_INVENTORY", "hosts"));
        assertThat(read("[defaults]\nforks = 3\n").values())
                .isEqualTo(Map.of(
                        "private_key_file",
                        List.of(other + "/key"),
                        "remote_user",
                        List.of("env"),
                        "inventory",
                        List.of(directory + "/hosts")));
    }

    @Test
    void skips_a_world_writable_directory() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("home")).resolve(".ansible.cfg"), "[defaults]\nforks = 2\n");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(read("[defaults]\nforks = 3\n").text(AnsibleSetting.FORKS)).contains("2");
        assertThat(reported()).containsExactly("R0237");
    }

    @Test
    void never_turns_off_host_key_checks() throws IOException {
        AnsibleConfig config = read("""
            [defaults]
            host_key_checking = False
            [ssh_connection]
            ssh_args = -C -oStrictHostKeyChecking=no -F ssh.cfg -o 'userknownhostsfile /dev/null' -o StrictHostKeyChecking=yes
            """);
        assertThat(config.text(AnsibleSetting.SSH_ARGS))
                .contains("'-C' '-F' '" + directory + "/ssh.cfg' '-o' 'StrictHostKeyChecking=yes'");
        assertThat(reported()).containsExactly("R0237 host_key_checking");
    }

    @Test
    void refuses_what_would_change_a_playbook_and_invalid_lines() throws IOException {
        environment.put("ANSIBLE_BECOME_METHOD", "su");
        read("[defaults]\nhash_behaviour = blend\nforks = many\nnonsense\ntimeout = 1\ntimeout = 2\n");
        assertThat(reported())
                .containsExactlyInAnyOrder(
                        "R0238 hash_behaviour",
                        "R0238 forks",
                        "R0238 nonsense",
                        "R0238 timeout",
                        "R0238 ANSIBLE_BECOME_METHOD");
    }
}
