package dev.rappel.engine.inventory.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FleetTest {
    private static final String BY_VARIABLE = """
        [etcd]
        a2 cluster=a
        a1 cluster=a
        b1 cluster=b
        stray
        [learners]
        b1
        b2 cluster=b
        x1 cluster=x
        [balancers]
        lb
        [etcd:vars]
        port=2379
        """;

    private static Fleet fleet(String ini, String each) throws Failure {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(new SourceText("hosts.ini", ini), problems);
        assertThat(problems.sorted()).isEmpty();
        return Fleet.of(inventory, each);
    }

    private static List<String> select(Inventory inventory, String pattern) {
        DiagnosticCollector problems = new DiagnosticCollector();
        List<Host> hosts = HostPattern.parse(pattern, problems).orElseThrow().select(inventory, problems);
        assertThat(problems.sorted()).isEmpty();
        return hosts.stream().map(Host::name).toList();
    }

    @Test
    void a_cluster_sees_its_own_hosts_and_the_groups_that_no_cluster_is_in() throws Exception {
        Fleet fleet = fleet(BY_VARIABLE, "cluster");
        Inventory a = fleet.inventory("a");

        assertThat(fleet.names()).containsExactly("a", "b", "x");
        assertThat(fleet.sharedHosts()).containsExactly("stray", "lb");
        assertThat(select(a, "all")).containsExactly("a2", "a1");
        assertThat(select(a, "etcd:!learners")).containsExactly("a2", "a1");
        assertThat(select(a, "balancers")).containsExactly("lb");
        assertThat(a.host("b1")).isEmpty();
        assertThat(a.vars(a.host("a1").orElseThrow()).value("port")).isPresent();
    }

    @Test
    void a_host_of_two_clusters_gets_the_variables_of_one_at_a_time() throws Exception {
        Fleet fleet = fleet("""
            [clusters:children]
            main
            events
            [main]
            h1
            [events:children]
            rack
            [rack]
            h1
            h2
            [production:children]
            main
            [production:vars]
            tier=gold
            [main:vars]
            unit=main
            [rack:vars]
            unit=events
            """, "clusters");
        Inventory main = fleet.inventory("main");
        Inventory events = fleet.inventory("events");

        assertThat(main.vars(main.host("h1").orElseThrow()).value("unit")).contains(new Value.Text("main"));
        assertThat(events.vars(events.host("h1").orElseThrow()).value("unit")).contains(new Value.Text("events"));
        assertThat(events.vars(events.host("h1").orElseThrow()).value("tier")).isEmpty();
        assertThat(select(main, "clusters")).containsExactly("h1");
        assertThat(select(events, "all")).containsExactly("h1", "h2");
    }

    @Test
    void clusters_are_neighbors_through_a_shared_name_or_address() throws Exception {
        Fleet fleet = fleet("""
            [clusters:children]
            d
            c
            b
            a
            [d]
            h1
            [c]
            h2 ansible_host=192.0.2.2
            [b]
            h1
            alias ansible_host=192.0.2.2
            [a]
            other ansible_host=192.0.2.2 ansible_port=2222
            """, "clusters");

        assertThat(fleet.neighborhoods()).isEqualTo(Map.of("a", "a", "b", "b", "c", "b", "d", "b"));
    }

    @Test
    void mistakes_are_refused_with_a_remedy() {
        assertThatThrownBy(() -> fleet(BY_VARIABLE, "clustr"))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.help()).contains("cluster"));
        assertThatThrownBy(() -> fleet(BY_VARIABLE, "cluster").inventory("z")).hasMessageContaining("no cluster z");
        assertThatThrownBy(() -> fleet("h1 cluster=[1]\n", "cluster")).hasMessageContaining("hosts.ini:1");
        assertThatThrownBy(() -> fleet("[c:children]\na\n[a]\nh1 c=x\n", "c")).hasMessageContaining("ambiguous");
    }
}
