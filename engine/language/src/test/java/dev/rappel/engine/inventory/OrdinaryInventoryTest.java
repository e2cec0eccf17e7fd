package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Common content of Ansible inventories besides hosts is accepted. */
final class OrdinaryInventoryTest {
    @TempDir
    private Path directory;

    private final DiagnosticCollector problems = new DiagnosticCollector();

    private Inventory yaml(String text) {
        return InventoryReader.read(new SourceText("hosts.yml", text), problems);
    }

    private Inventory files(String... names) {
        List<String> sources =
                Arrays.stream(names).map(n -> directory.resolve(n).toString()).toList();
        return InventoryReader.read(sources, problems);
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
    }

    private List<String> hosts(Inventory inventory, String group) {
        return HostPattern.parse(group, problems).orElseThrow().select(inventory, problems).stream()
                .map(Host::name)
                .toList();
    }

    @Test
    void keys_with_x_hold_anchors_and_are_no_groups() {
        Inventory inventory = yaml("""
            x-ports: &ports {http: 80}
            x-list: &list [1, 2]
            x-members: &members {e1: , e2: {port: 3}}
            etcd:
              x-user: &user ops
              hosts: *members
              vars: {<<: *ports, some: *list, ansible_user: *user}
            """);
        assertThat(problems.sorted()).isEmpty();
        assertThat(inventory.groupNames()).containsExactlyInAnyOrder("all", "ungrouped", "etcd");
        assertThat(hosts(inventory, "all")).containsExactly("e1", "e2");
        VariableLayers vars = inventory.vars(inventory.host("e2").orElseThrow());
        assertThat(vars.values()).containsKeys("http", "some", "ansible_user", "port");
    }

    @Test
    void a_group_may_have_a_name_that_begins_with_x() {
        Inventory inventory = yaml("x-ray: {hosts: {r1: }}\nx-later: {vars: {a: 1}}\n");
        assertThat(hosts(inventory, "x-ray")).containsExactly("r1");
        assertThat(inventory.groupNames()).contains("x-later");
        assertThat(problems.sorted()).isEmpty();
    }

    @Test
    void groups_of_groups_may_be_read_before_the_groups_and_have_no_hosts() throws IOException {
        write("etcd.ini", "[etcd:children]\nkv\n[kv:vars]\nport=2379\n");
        write("hosts.ini", "[kv]\nh1\nh2\n");
        for (Inventory inventory : List.of(files("etcd.ini", "hosts.ini"), files("hosts.ini", "etcd.ini"))) {
            assertThat(hosts(inventory, "etcd")).containsExactly("h1", "h2");
            assertThat(inventory.vars(inventory.host("h1").orElseThrow()).value("port"))
                    .isPresent();
        }
        assertThat(problems.sorted()).isEmpty();
        files("etcd.ini");
        assertThat(problems.sorted()).extracting(Diagnostic::code).containsOnly(InventoryErrorCode.UNDEFINED_GROUP);
    }

    /** As kubespray leaves it, whose manual names the folder. */
    @Test
    void a_kubespray_directory_yields_only_its_hosts() throws IOException {
        write("k/hosts.yaml", "etcd: {hosts: {node1: {ansible_host: 10.0.0.1}}}\n");
        write("k/group_vars/all/all.yml", "bin_dir: /usr/local/bin\n");
        write("k/credentials/kubeadm_certificate_key.creds", "0123456789abcdef\n");
        write("k/artifacts/admin.conf", "apiVersion: v1\n");
        write("k/patches/etcd0+merge.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: etcd}\n");
        write("k/patches/etcd1+json.yaml", "- {op: add, path: /spec, value: 1}\n");

        Inventory inventory = files("k");

        assertThat(hosts(inventory, "all")).containsExactly("node1");
        assertThat(inventory.groupNames()).containsExactlyInAnyOrder("all", "ungrouped", "etcd");
        assertThat(problems.hasErrors()).isFalse();
        assertThat(problems.sorted())
                .extracting(Diagnostic::code)
                .containsExactly(InventoryErrorCode.KIND_REFUSED, InventoryErrorCode.KIND_REFUSED);
        files("k/patches/etcd0+merge.yaml");
        assertThat(problems.hasErrors()).isTrue();
    }

    @Test
    void a_binary_is_reported_as_an_executable() throws IOException {
        Files.write(directory.resolve("terraform-inventory"), new byte[] {0x7f, 'E', 'L', 'F', 2, 0});
        files("terraform-inventory");
        assertThat(problems.sorted()).extracting(Diagnostic::code).containsExactly(InventoryErrorCode.KIND_REFUSED);
    }

    @Test
    void an_ipv6_address_may_be_bracketed() {
        Inventory inventory =
                InventoryReader.read(new SourceText("hosts", "e1 ansible_host=[2001:db8::1]\n"), problems);
        Host host = inventory.host("e1").orElseThrow();
        assertThat(ConnectionSettings.of(host, inventory.vars(host), problems).address())
                .isEqualTo("2001:db8::1");
        assertThat(problems.sorted()).isEmpty();
    }

    @Test
    void numbered_hosts_are_not_suggested_for_their_prefix() {
        Inventory inventory = InventoryReader.read(new SourceText("hosts", "[kv]\netcd1\netcd2\n"), problems);
        assertThat(hosts(inventory, "etcd")).isEmpty();
        assertThat(problems.sorted().getFirst().helps())
                .singleElement()
                .asString()
                .contains("`[etcd:children]`", "`kv`");
    }

    @Test
    void an_empty_file_beside_another_one_gives_a_warning_and_alone_an_error() throws IOException {
        write("placeholder", "# nothing yet\n");
        write("hosts.ini", "h1\n");
        files("hosts.ini", "placeholder");
        assertThat(problems.sorted()).extracting(Diagnostic::code).containsExactly(InventoryErrorCode.NO_HOSTS);
        assertThat(problems.hasErrors()).isFalse();
        files("placeholder");
        assertThat(problems.hasErrors()).isTrue();
    }

    @Test
    void an_encrypted_value_is_an_error_only_when_used() throws IOException {
        String vault = "!vault |\n      $ANSIBLE_VAULT;1.1;AES256\n      6231\n";
        write(
                "hosts.yml",
                "all:\n  hosts: {h1: , h2: }\n  vars:\n    token: " + vault + "    ansible_become_password: " + vault);
        write("group_vars/all/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n6231\n");
        write("host_vars/h2.yml", "ansible_host: " + vault);
        Inventory inventory = files("hosts.yml");
        assertThat(problems.hasErrors()).isFalse();
        Host first = inventory.host("h1").orElseThrow();
        assertThat(inventory.vars(first).find("token").orElseThrow().variable().isEncrypted())
                .isTrue();
        assertThat(inventory.vars(first).value("token"))
                .hasValueSatisfying(v -> assertThat(v).isInstanceOf(Value.Secret.class));

        assertThat(ConnectionSettings.of(first, inventory.vars(first), problems).becomePassword())
                .isEmpty();
        assertThat(problems.hasErrors()).isFalse();
        Host second = inventory.host("h2").orElseThrow();
        ConnectionSettings.of(second, inventory.vars(second), problems);
        assertThat(problems.hasErrors()).isTrue();
    }

    @Test
    void a_duplicate_variable_has_its_last_value() throws IOException {
        write("hosts", "h1\n");
        write("group_vars/all.yml", "port: 1\nother: 2\nport: 3\n");
        Inventory inventory = files("hosts");
        assertThat(inventory.vars(inventory.host("h1").orElseThrow()).value("port"))
                .contains(new Value.Int(3));
        assertThat(problems.hasErrors()).isFalse();
        assertThat(problems.sorted()).singleElement().asString().contains("port");
        yaml("etcd: {hosts: {e1: }}\netcd: {hosts: {e2: }}\n");
        assertThat(problems.hasErrors()).as("hosts would be lost").isTrue();
    }

    @Test
    void json_may_have_a_backslash_before_a_slash() {
        Inventory inventory = InventoryReader.read(
                new SourceText("hosts.json", "{\"a\": {\"hosts\": {\"h1\": {\"p\": \"x\\/y\"}}}}"), problems);
        assertThat(inventory.vars(inventory.host("h1").orElseThrow()).value("p"))
                .contains(new Value.Text("x/y"));
        assertThat(problems.sorted()).isEmpty();
    }

    @Test
    void the_help_for_a_plugin_names_its_whole_directory() throws IOException {
        write("inv/hosts.yml", "all: {hosts: {h1: }}\n");
        write("inv/groups.yml", "plugin: constructed\n");
        files("inv");
        assertThat(problems.sorted().getFirst().helps())
                .singleElement()
                .asString()
                .contains(" -i " + directory.resolve("inv") + " --list");
    }

    @Test
    void ansible_tag_wrappers_are_unwrapped() {
        Inventory inventory = yaml("""
            {"_meta": {"hostvars": {"h1": {
                "ansible_host": {"__ansible_unsafe": "10.0.0.1"},
                "token": {"__ansible_vault": "$ANSIBLE_VAULT;1.1;AES256\\n6231\\n"},
                "ports": [{"__ansible_unsafe": "{1}"}]}}},
             "etcd": {"hosts": ["h1"]}}
            """);
        Host host = inventory.host("h1").orElseThrow();
        VariableLayers vars = inventory.vars(host);
        assertThat(ConnectionSettings.of(host, vars, problems).address()).isEqualTo("10.0.0.1");
        assertThat(vars.find("token").orElseThrow().variable().isEncrypted()).isTrue();
        assertThat(vars.value("ports")).contains(new Value.ListValue(List.of(new Value.Text("{1}"))));
        assertThat(problems.sorted()).isEmpty();
    }

    @Test
    void script_output_without_host_variables_gets_its_own_error() {
        yaml("{\"etcd\": {\"hosts\": [\"h1\", \"h2\"]}}");
        assertThat(problems.sorted())
                .singleElement()
                .satisfies(d -> assertThat(d.helps()).anyMatch(h -> h.contains("_meta")));
    }

    @Test
    void unrelated_files_in_an_inventory_directory_are_skipped() throws IOException {
        write("inv/hosts", "[etcd]\ne1\n");
        write("inv/list", "e2\ne3\n");
        write("inv/README", "This folder holds the inventory.\n");
        write("inv/Makefile", "all:\n\tansible-playbook -i hosts site.yml\n");
        write("inv/ssh.conf", "Host *\n  User root\n");
        write("inv/terraform.tfstate", "{\"version\": 4, \"resources\": []}\n");
        assertThat(hosts(files("inv"), "all")).containsExactlyInAnyOrder("e1", "e2", "e3");
        assertThat(problems.hasErrors()).isFalse();
        assertThat(problems.sorted()).hasSize(4);

        for (String broken : List.of("[web]\ne4 ansible_host 10.0.0.4\n", "web: {hosts: {e4: }\n")) {
            write("inv/more", broken);
            files("inv");
            assertThat(problems.hasErrors()).as("a host would be lost").isTrue();
            problems.removeIf(_ -> true);
        }
        files("inv/README");
        assertThat(problems.hasErrors()).as("it was named").isTrue();
    }
}
