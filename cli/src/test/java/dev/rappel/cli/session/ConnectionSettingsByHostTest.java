package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host settings that are known before any host is contacted. */
final class ConnectionSettingsByHostTest {
    @TempDir
    private Path directory;

    @Test
    void a_variable_that_the_play_calls_secret_is_masked_wherever_its_value_comes_from() throws Exception {
        Path hosts = Files.writeString(
                directory.resolve("hosts.ini"), "[app]\na\n[app:vars]\ntoken=from-the-inventory\nport=8080\n");
        Path playbook = Files.writeString(directory.resolve("p.yml"), """
            - hosts: app
              secrets: [db_password, token]
              tasks:
                - debug: {msg: "{{db_password}} {{token}} {{port}}"}
            """);
        PlaybookOptions options = PlaybookOptions.of(
                new InventoryOptions(List.of(hosts.toString()), List.of("db_password=hunter2xyz"), Optional.empty()));
        LoadedPlaybooks reading = LoadedPlaybooks.of(List.of(playbook), options);
        assertThat(reading.problems().sorted()).isEmpty();
        KnownSecrets secrets = new KnownSecrets();
        ConnectionSettingsByHost _ = ConnectionSettingsByHost.of(
                reading, reading.request().inventory().orElseThrow(), secrets, new DiagnosticCollector());
        assertThat(secrets.mask("db_password=hunter2xyz from-the-inventory 8080"))
                .isEqualTo("db_password=•••••• •••••• 8080");
    }

    private ConnectionSettingsByHost of(String inventory, String playbook, DiagnosticCollector problems)
            throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), inventory);
        Path file = Files.writeString(directory.resolve("p.yml"), playbook);
        LoadedPlaybooks reading = LoadedPlaybooks.of(
                List.of(file),
                PlaybookOptions.of(new InventoryOptions(List.of(hosts.toString()), List.of(), Optional.empty())));
        assertThat(reading.problems().sorted()).isEmpty();
        return ConnectionSettingsByHost.of(
                reading, reading.request().inventory().orElseThrow(), new KnownSecrets(), problems);
    }

    @Test
    void only_a_task_that_queries_excluded_hosts_can_reach_them() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "[etcd]\na\nb\n[other]\nc\n");
        Map<String, List<String>> reachable =
                Map.of("etcd.restore_preflight: {snapshot: s.db}", List.of("a", "b"), "command: uptime", List.of("a"));
        for (String task : reachable.keySet()) {
            Path file = Files.writeString(directory.resolve("p.yml"), "- hosts: etcd\n  tasks:\n    - " + task + "\n");
            LoadedPlaybooks loaded = LoadedPlaybooks.of(
                    List.of(file),
                    PlaybookOptions.of(new InventoryOptions(List.of(hosts.toString()), List.of(), Optional.of("a"))));
            ConnectionSettingsByHost connections = ConnectionSettingsByHost.of(
                    loaded, loaded.request().inventory().orElseThrow(), new KnownSecrets(), new DiagnosticCollector());

            assertThat(connections.used()).containsExactly("a");
            assertThat(connections.all().keySet()).containsExactlyElementsOf(reachable.get(task));
        }
    }

    private static final String DELEGATED = """
        - hosts: app
          vars: {balancer: lb}
          tasks:
            - command: uptime
              delegate_to: "{{balancer}}"
        """;

    @Test
    void a_host_that_tasks_are_delegated_to_is_reached_as_its_variables_say() throws Exception {
        DiagnosticCollector problems = new DiagnosticCollector();
        ConnectionSettingsByHost connections = of("""
            [app]
            a
            [other]
            lb ansible_host="{{lb_ip}}" ansible_user="{{deploy}}" lb_ip=10.0.0.9 deploy=d
            """, DELEGATED, problems);
        assertThat(problems.sorted()).isEmpty();
        assertThat(connections.used()).containsExactly("a", "lb");
        assertThat(connections.all().get("lb"))
                .satisfies(lb -> assertThat(lb.address()).isEqualTo("10.0.0.9"))
                .satisfies(lb -> assertThat(lb.user()).contains("d"));
    }

    @Test
    void a_jump_host_may_come_from_another_host_s_variables() throws Exception {
        DiagnosticCollector problems = new DiagnosticCollector();
        ConnectionSettingsByHost connections = of("""
            [app]
            a ansible_user="{{ login | default('ubuntu') }}"
            [app:vars]
            ansible_ssh_common_args="-J {{ hostvars[groups['bastion'][0]].ansible_host }}"
            [bastion]
            gate ansible_host=10.0.0.1
            """, "- hosts: app\n  tasks:\n    - command: uptime\n", problems);
        assertThat(problems.sorted()).isEmpty();
        assertThat(connections.all().get("a"))
                .satisfies(a -> assertThat(a.arguments()).containsExactly("-J", "10.0.0.1"))
                .satisfies(a -> assertThat(a.user()).contains("ubuntu"));
    }

    @Test
    void invalid_delegate_settings_are_reported_before_connecting() throws Exception {
        DiagnosticCollector problems = new DiagnosticCollector();
        of("[app]\na\n[other]\nlb ansible_host=\"{{lb_ip}}\"\n", DELEGATED, problems);
        assertThat(problems.sorted()).extracting(d -> d.code().id()).containsExactly("R0227");
    }

    @Test
    void a_possible_delegate_with_an_unresolved_address_is_skipped() throws Exception {
        ConnectionSettingsByHost connections =
                of("[app]\na\n[other]\nlb ansible_host=\"{{lb_ip}}\"\nlb2\n", """
                    - hosts: app
                      tasks:
                        - command: {cmd: cat /balancer, read_only: true}
                          register: balancer
                        - command: uptime
                          delegate_to: "{{balancer.stdout}}"
                    """, new DiagnosticCollector());
        assertThat(connections.used()).containsExactly("a");
        assertThat(connections.all()).containsOnlyKeys("a", "lb2", "localhost", "127.0.0.1", "::1");
    }
}
