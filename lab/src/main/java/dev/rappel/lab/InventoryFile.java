package dev.rappel.lab;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.cluster.MemberVariables;
import dev.rappel.lab.host.LabHost;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes a lab's inventory in Ansible's YAML format. Variables that all hosts share become group
 * variables.
 *
 * <p>Connection settings (port, jump host, host keys) are in the lab's {@code ssh_config}, which is
 * passed through {@code ansible_ssh_common_args}.
 *
 * @param targetVariables the variables that select the release to upgrade or downgrade to
 */
record InventoryFile(RunningLab lab, Map<String, String> targetVariables) {

    void write() throws Failure {
        AtomicFile.writePublic(lab.inventory(), text());
    }

    String text() {
        Map<String, Map<String, Object>> hosts = new LinkedHashMap<>();
        for (LabHost host : lab.hosts().targets()) {
            Map<String, Object> variables = new LinkedHashMap<>();
            variables.put("ansible_host", host.address());
            variables.put("ansible_port", host.port());
            variables.put("ansible_user", host.user());
            hosts.put(host.name(), variables);
        }
        lab.cluster().map(LabCluster::vars).orElse(List.of()).forEach(member -> add(hosts, member));

        Map<String, Object> common =
                new LinkedHashMap<>(commonVariables(hosts.values().stream().toList()));
        hosts.values().forEach(variables -> variables.keySet().removeAll(common.keySet()));
        common.put("ansible_ssh_private_key_file", lab.hosts().directory().key().toString());
        common.put("ansible_ssh_common_args", "-F " + lab.hosts().directory().sshConfig());
        lab.cluster().flatMap(LabCluster::pki).ifPresent(pki -> {
            common.put("etcd_client_cacert", pki.ca().toString());
            common.put("etcd_client_cert", pki.client().toString());
            common.put("etcd_client_key", pki.clientKey().toString());
        });

        common.putAll(targetVariables);

        Map<String, Object> group = new LinkedHashMap<>();
        group.put("hosts", hosts);
        group.put("vars", common);
        Map<String, Object> groups = new LinkedHashMap<>();
        groups.put(lab.cluster().isPresent() ? "etcd" : "hosts", group);
        Map<String, Object> patroni = new LinkedHashMap<>();
        lab.patroniHosts().forEach(host -> patroni.put(host.name(), new LinkedHashMap<>()));
        if (!patroni.isEmpty()) {
            groups.put("patroni", Map.of("hosts", patroni));
        }
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setWidth(200);
        return "# The lab "
                + lab.name()
                + ", written by rappel lab up; gone with rappel lab down.\n"
                + new Yaml(options).dump(groups);
    }

    private static void add(Map<String, Map<String, Object>> hosts, MemberVariables member) {
        Map<String, Object> variables = hosts.get(member.host());
        if (variables != null) {
            variables.putAll(member.vars());
        }
    }

    /** Returns the variables that all hosts share; empty for fewer than two hosts. */
    private static Map<String, Object> commonVariables(List<Map<String, Object>> all) {
        if (all.size() < 2) {
            return Map.of();
        }
        Map<String, Object> common = new TreeMap<>(all.getFirst());
        all.forEach(one -> common.entrySet().retainAll(one.entrySet()));
        return Collections.unmodifiableMap(common);
    }
}
