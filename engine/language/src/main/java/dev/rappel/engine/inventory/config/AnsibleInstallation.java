package dev.rappel.engine.inventory.config;

import dev.rappel.engine.text.SearchPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where the control machine's Ansible is installed.
 *
 * @param searchPath the directories that are searched for {@code ansible-playbook}
 * @param configDirectory has the system's {@code ansible.cfg} and the default inventory
 */
public record AnsibleInstallation(List<Path> searchPath, Path configDirectory) {
    public static AnsibleInstallation of(Map<String, String> environment) {
        String path = variable(environment, "RAPPEL_ANSIBLE_PATH").orElse(environment.getOrDefault("PATH", ""));
        return new AnsibleInstallation(
                SearchPath.parse(path).directories(),
                Path.of(variable(environment, "RAPPEL_ANSIBLE_ETC").orElse("/etc/ansible"))
                        .toAbsolutePath());
    }

    Path configFile() {
        return configDirectory.resolve(AnsibleConfigFile.NAME);
    }

    public Path defaultInventory() {
        return configDirectory.resolve("hosts");
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }
}
