package dev.rappel.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PortableInventoryTest {
    private static final String PRODUCTION = """
        all:
          vars: {ansible_ssh_common_args: -J bastion, site: default, declared: hidden-1}
          children:
            stores:
              children:
                etcd:
                  hosts:
                    b: {ansible_host: 192.0.2.2, ansible_user: ops, own: 3.10}
                    a: {ansible_host: 192.0.2.1, mode: 0644}
                  vars:
                    site: "yes"
                    ansible_become: yes
                    etcd_auth_password: hidden-2
                    marked: !secret hidden-3
                    nested: {users: [{name: x, passwd: hidden-4}]}
                    raw: !unsafe "{{ x }}"
                    etcd_initial_cluster_token: one
            web:
              hosts: {w: }
        """;

    private final Inventory original = read(PRODUCTION);
    private final PortableInventory portable = new PortableInventory(original, Set.of("declared"));

    @Test
    void secrets_and_connection_settings_are_left_out() {
        assertThat(portable.yaml()).doesNotContain("hidden", "192.0.2", "bastion", "ansible_user");
        assertThat(portable.secrets().get("a"))
                .extracting(InventoryVariable::name)
                .containsExactlyInAnyOrder("declared", "etcd_auth_password", "marked", "nested");
    }

    @Test
    void hosts_groups_and_other_variables_are_unchanged() {
        Inventory copy = read(portable.yaml());

        assertThat(copy.groupsValue()).isEqualTo(original.groupsValue());
        for (Host host : original.hosts()) {
            Map<String, Value> expected = new HashMap<>(original.vars(host).values());
            expected.keySet()
                    .removeIf(name -> name.matches("ansible_(host|user|ssh.*)|declared|.*password|marked|nested"));
            assertThat(copy.vars(copy.host(host.name()).orElseThrow()).values()).isEqualTo(expected);
        }
        assertThat(portable.yaml()).contains("!unsafe");
        assertThat(copy.vars(copy.group("etcd").orElseThrow()).value("site")).contains(new Value.Text("yes"));
    }

    private static Inventory read(String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(new SourceText("hosts.yml", text), problems);
        assertThat(problems.sorted()).isEmpty();
        return inventory;
    }
}
