package dev.rappel.engine.inventory.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConnectionSettingsTest {
    private static final String HOSTS = """
        [web]
        w1 ansible_host=192.0.2.1 ansible_port=2222 ansible_user=ops
        w2:2022 ansible_ssh_common_args='-o ProxyJump="a b"' ansible_password=hunter2
        w3
        [web:vars]
        ansible_become=yes
        ansible_user=fromgroup
        ansible_ssh_private_key_file=~/.ssh/id
        ansible_timeout=7
        """;

    private final DiagnosticCollector problems = new DiagnosticCollector();
    private final Inventory inventory = InventoryReader.read(new SourceText("hosts.ini", HOSTS), problems);

    private ConnectionSettings connection(String name) {
        Host host = inventory.host(name).orElseThrow();
        ConnectionSettings connection = ConnectionSettings.of(host, inventory.vars(host), problems);
        assertThat(problems.isEmpty()).isTrue();
        return connection;
    }

    @Test
    void settings_come_from_host_variables() {
        ConnectionSettings connection = connection("w1");
        assertThat(connection.address()).isEqualTo("192.0.2.1");
        assertThat(connection.port()).hasValue(2222);
        assertThat(connection.user()).contains("ops");
        assertThat(connection.keyFile()).contains("~/.ssh/id");
        assertThat(connection.timeout()).contains(Duration.ofSeconds(7));
    }

    @Test
    void settings_are_inherited_from_groups() {
        assertThat(connection("w3").user()).contains("fromgroup");
        assertThat(connection("w3").address()).isEqualTo("w3");
        assertThat(connection("w3").port()).isEmpty();
        assertThat(connection("w3").become()).isTrue();
        assertThat(connection("w3").becomeUser()).isEqualTo("root");
    }

    @Test
    void a_password_is_never_printed() {
        ConnectionSettings connection = connection("w2");
        assertThat(connection.password().map(Value.Secret::reveal)).contains(new Value.Text("hunter2"));
        assertThat(connection.toString()).doesNotContain("hunter2");
        assertThat(connection.port()).hasValue(2022);
        assertThat(connection.arguments()).containsExactly("-o", "ProxyJump=a b");
    }

    @Test
    void a_variable_has_the_origin_of_its_highest_layer() {
        VariableLayers vars = inventory.vars(inventory.host("w1").orElseThrow());
        assertThat(vars.find("ansible_user").stream())
                .extracting(d -> d.origin() + " at " + d.variable().span().at())
                .containsExactly("host w1 at hosts.ini:2:45");
    }

    @Test
    void a_template_is_resolved_by_the_given_renderer() {
        Inventory templated = InventoryReader.read(new SourceText("h.ini", "h ansible_host={{ip}}\n"), problems);
        Host host = templated.host("h").orElseThrow();
        ConnectionSettings connection =
                ConnectionSettings.of(host, templated.vars(host), _ -> new Value.Text("192.0.2.9"), problems);
        assertThat(connection.address()).isEqualTo("192.0.2.9");
    }

    @Test
    void a_password_with_a_brace_before_a_percent_sign_is_no_template() {
        Inventory odd = InventoryReader.read(new SourceText("h.ini", "h ansible_password=x{%7\n"), problems);
        Host host = odd.host("h").orElseThrow();
        assertThat(ConnectionSettings.of(host, odd.vars(host), problems).password())
                .map(Value.Secret::reveal)
                .contains(new Value.Text("x{%7"));
    }

    @Test
    void the_inventory_can_disable_host_key_checking() {
        Inventory unchecked = InventoryReader.read(new SourceText("h.ini", """
            a ansible_host_key_checking=False
            b ansible_ssh_args=-C ansible_ssh_host_key_checking=no
            c ansible_host_key_checking=True
            """), problems);
        assertThat(unchecked.hosts())
                .extracting(h ->
                        ConnectionSettings.of(h, unchecked.vars(h), problems).arguments())
                .containsExactly(
                        List.of("-o", "StrictHostKeyChecking=no"),
                        List.of("-C", "-o", "StrictHostKeyChecking=no"),
                        List.of());
        assertThat(problems.sorted()).isEmpty();
    }

    /** As in files that other programs write; an empty password would be tried and refused. */
    @Test
    void empty_credentials_are_treated_as_unset() {
        Inventory empty = InventoryReader.read(
                new SourceText(
                        "h.ini",
                        "h ansible_user= ansible_ssh_private_key_file='' ansible_become_user="
                                + " ansible_password= ansible_become_pass=''\n"),
                problems);
        Host host = empty.host("h").orElseThrow();
        ConnectionSettings connection = ConnectionSettings.of(host, empty.vars(host), problems);
        assertThat(connection.user()).isEmpty();
        assertThat(connection.keyFile()).isEmpty();
        assertThat(connection.becomeUser()).isEqualTo("root");
        assertThat(connection.password()).isEmpty();
        assertThat(connection.becomePassword()).isEmpty();
        assertThat(problems.sorted()).isEmpty();
    }
}
