package dev.rappel.engine.inventory.config;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Warns about connection settings in the working directory's {@code ansible.cfg}, which Rappel
 * ignores without {@code --ansible}. Without a warning, an Ansible user would not know why a connection fails.
 */
public final class IgnoredAnsibleConfig {
    /** The inventory variables equivalent to each setting, with the recommended one first. */
    private static final Map<String, List<String>> VARIABLES = Map.of(
            "host_key_checking",
                    List.of(
                            "ansible_host_key_checking",
                            "ansible_ssh_host_key_checking",
                            // An inventory that sets these usually configures host key
                            // checking there.
                            "ansible_ssh_common_args",
                            "ansible_ssh_args",
                            "ansible_ssh_extra_args"),
            "remote_user", List.of("ansible_user", "ansible_ssh_user"),
            "remote_port", List.of("ansible_port", "ansible_ssh_port"),
            "private_key_file", List.of("ansible_ssh_private_key_file", "ansible_private_key_file"),
            "ssh_args", List.of("ansible_ssh_common_args", "ansible_ssh_args", "ansible_ssh_extra_args"));

    /**
     * Matches the {@code ssh_args} that affect how a host is reached. Most {@code ssh_args} only configure connection
     * sharing, which is irrelevant to Rappel.
     */
    private static final Pattern RELEVANT_SSH_ARGS =
            Pattern.compile("(^|\\s)-[FJilpb]|Proxy|Identity|KnownHosts|HostKey|User|Port");

    private static final Pattern OFF = Pattern.compile("n|no|off|0|false|f", Pattern.CASE_INSENSITIVE);

    private record Setting(String name, String value, SourceSpan place) {}

    private final List<Setting> settings = new ArrayList<>();

    private IgnoredAnsibleConfig() {}

    public static IgnoredAnsibleConfig in(Path directory) {
        IgnoredAnsibleConfig config = new IgnoredAnsibleConfig();
        Path file = directory.resolve(AnsibleConfigFile.NAME);
        if (Files.isRegularFile(file)) {
            config.read(AnsibleConfigFile.read(file, new DiagnosticCollector()));
        }
        return config;
    }

    private void read(AnsibleConfigFile file) {
        for (String name : VARIABLES.keySet()) {
            file.find("ssh_connection." + name)
                    .or(() -> file.find("defaults." + name))
                    .filter(entry -> !entry.value().isEmpty() && affectsConnections(name, entry.value()))
                    .ifPresent(entry -> settings.add(new Setting(name, entry.value(), entry.span())));
        }
    }

    /** Whether the setting affects connections. */
    private static boolean affectsConnections(String name, String value) {
        return switch (name) {
            case "ssh_args" -> RELEVANT_SSH_ARGS.matcher(value).find();
            case "host_key_checking" -> OFF.matcher(value).matches();
            default -> true;
        };
    }

    /** Adds a warning for each {@code ansible.cfg} setting that has no equivalent among the host's variables. */
    public void check(VariableLayers vars, DiagnosticCollector problems) {
        for (Setting setting : settings) {
            List<String> variables = VARIABLES.getOrDefault(setting.name, List.of());
            if (variables.stream().noneMatch(v -> vars.find(v).isPresent())) {
                problems.add(Diagnostic.warning(
                                InventoryErrorCode.ANSIBLE_CONFIG,
                                "`" + setting.name + "` in " + AnsibleConfigFile.NAME + " has no effect",
                                setting.place)
                        .help("set `"
                                + variables.getFirst()
                                + "="
                                + setting.value
                                + "` under `[all:vars]` in the inventory"));
            }
        }
    }
}
