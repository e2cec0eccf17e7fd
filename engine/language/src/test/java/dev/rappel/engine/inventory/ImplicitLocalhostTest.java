package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ImplicitLocalhostTest {
    private final DiagnosticCollector problems = new DiagnosticCollector();

    private Inventory inventory(String text) {
        return InventoryReader.read(new SourceText("hosts", text), problems);
    }

    private List<String> select(Inventory inventory, String pattern) {
        return HostPattern.parse(pattern, problems).orElseThrow().select(inventory, problems).stream()
                .map(Host::name)
                .toList();
    }

    private ConnectionSettings connection(Inventory inventory, String name) {
        Host host = inventory.host(name).orElseThrow();
        return ConnectionSettings.of(host, inventory.vars(host), problems);
    }

    @Test
    void matches_only_a_pattern_that_names_it() {
        Inventory inventory = inventory("web1\n");
        assertThat(select(inventory, "all")).containsExactly("web1");
        assertThat(select(inventory, "*,ungrouped")).containsExactly("web1");
        assertThat(select(inventory, "all,localhost")).containsExactly("web1", "localhost");
    }

    @Test
    void has_the_variables_of_all_but_stays_local() {
        Inventory inventory = inventory("web1\n[all:vars]\nansible_connection=ssh\nansible_become_user=app\n");
        assertThat(connection(inventory, "127.0.0.1").local()).isTrue();
        assertThat(connection(inventory, "localhost").becomeUser()).isEqualTo("app");
        assertThat(connection(inventory, "web1").local()).isFalse();
    }

    @Test
    void a_listed_localhost_keeps_ssh_under_each_of_its_names() {
        Inventory inventory = inventory("localhost ansible_port=2222\n");
        for (String name : Inventory.LOCALHOST_NAMES) {
            assertThat(connection(inventory, name).local()).isFalse();
            assertThat(connection(inventory, name).port()).hasValue(2222);
        }
        assertThat(select(inventory, "all,127.0.0.1")).containsExactly("localhost");
    }
}
