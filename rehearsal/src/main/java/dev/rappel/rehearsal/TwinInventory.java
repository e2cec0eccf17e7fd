package dev.rappel.rehearsal;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabDirectory;
import dev.rappel.lab.load.ClientPemFiles;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes a twin's inventory: production's names, groups and variables, with the twin's connection settings. */
final class TwinInventory {
    /** The only {@code ansible_*} variables that are copied. Any other might lead to a real host. */
    private static final Set<String> PRIVILEGE_VARIABLES = Set.of("ansible_become", "ansible_become_user");

    private TwinInventory() {}

    /** Whether to log in as root. Otherwise the lab's user is used, who has sudo. */
    static boolean logsInAsRoot(CapturedHost host) {
        return "root".equals(host.variables().getOrDefault("ansible_user", "root"));
    }

    static void write(LabDirectory directory, List<TwinMember> members, Optional<ClientPemFiles> clientFiles)
            throws Failure {
        Map<String, Object> hosts = new LinkedHashMap<>();
        Map<String, Map<String, Object>> groupHosts = new LinkedHashMap<>();
        for (TwinMember member : members) {
            hosts.put(member.name(), variables(directory, member, clientFiles));
            for (String group : member.captured().host().groups()) {
                groupHosts.computeIfAbsent(group, _ -> new LinkedHashMap<>()).put(member.name(), new HashMap<>());
            }
        }
        groupHosts.keySet().removeAll(Set.of("all", "ungrouped"));
        Map<String, Object> groups = new LinkedHashMap<>();
        groups.put("all", Map.of("hosts", hosts));
        groupHosts.forEach((group, names) -> groups.put(group, Map.of("hosts", names)));
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setWidth(200);
        AtomicFile.writeSecret(
                directory.inventory(),
                "# The twin " + directory.lab() + ", written by rappel rehearse; gone with rappel lab down.\n"
                        + new Yaml(options).dump(groups));
    }

    private static Map<String, Object> variables(
            LabDirectory directory, TwinMember member, Optional<ClientPemFiles> clientFiles) {
        CapturedHost captured = member.captured().host();
        Map<String, Object> variables = new LinkedHashMap<>(captured.variables());
        variables.keySet().removeIf(name -> name.startsWith("ansible_") && !PRIVILEGE_VARIABLES.contains(name));
        variables.put("ansible_host", member.host().address());
        variables.put("ansible_port", member.host().port());
        variables.put(
                "ansible_user", logsInAsRoot(captured) ? "root" : member.host().user());
        variables.put("ansible_ssh_private_key_file", directory.key().toString());
        variables.put("ansible_ssh_common_args", "-F " + directory.sshConfig());
        variables.keySet().removeAll(Set.of("etcd_client_cacert", "etcd_client_cert", "etcd_client_key"));
        clientFiles.ifPresent(files -> {
            variables.put("etcd_client_cacert", files.ca().toString());
            files.own().ifPresent(own -> {
                variables.put("etcd_client_cert", own.certificate().toString());
                variables.put("etcd_client_key", own.key().toString());
            });
        });
        return variables;
    }
}
