package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Included and imported task files behave as in Ansible. */
final class IncludedTasksTest {
    private final Trial trial;
    private final Path tasks;

    IncludedTasksTest(@TempDir Path directory) throws IOException {
        this.trial = new Trial(directory);
        this.tasks = Files.writeString(directory.resolve("tasks.yml"), """
            - keep: {key: version, value: two}
              register: current
            - keep: {key: service, value: "restarted for {{wanted}}"}
            """);
    }

    private void run(String hosts, String word) throws Exception {
        trial.hosts.of("h1").put("version", "one");
        trial.hosts.of("h2").put("version", "two");
        assertThat(trial.run("""
            - hosts: [%s]
              vars: {wanted: two}
              tasks:
                - keep: {key: version}
                  register: current
                - %s: %s
                  when: current.text != wanted
                - keep: {key: seen, value: "{{current.text}}"}
            """.formatted(hosts, word, tasks)).failure()).isEmpty();
    }

    @Test
    void an_include_condition_is_evaluated_once() throws Exception {
        run("h1", "include_tasks");
        assertThat(trial.hosts.done())
                .containsExactly("h1 put version=two", "h1 put service=restarted for two", "h1 put seen=two");
    }

    @Test
    void a_skipped_include_keeps_registered_values() throws Exception {
        run("h2", "include_tasks");
        assertThat(trial.hosts.done()).containsExactly("h2 put seen=two");
    }

    @Test
    void run_once_picks_a_host_that_the_include_does_not_skip() throws Exception {
        Files.writeString(tasks, "- {keep: {key: once, value: done}, run_once: true}\n");
        run("h2, h1", "include_tasks");
        assertThat(trial.hosts.done()).contains("h1 put once=done");
    }

    @Test
    void an_import_condition_is_evaluated_per_task() throws Exception {
        run("h1", "import_tasks");
        assertThat(trial.hosts.done()).containsExactly("h1 put version=two", "h1 put seen=two");
    }

    @Test
    void include_variables_override_task_results() throws Exception {
        assertThat(trial.run("""
            - hosts: h1
              tasks:
                - keep: {key: version}
                  register: wanted
                - include_tasks: %s
                  vars: {wanted: three}
            """.formatted(tasks)).failure()).isEmpty();
        assertThat(trial.hosts.done()).contains("h1 put service=restarted for three");
    }

    @ParameterizedTest
    @CsvSource({"nobody, h1 h2 h3, 0", "blue, h2 h3 h1, 2"})
    void the_order_is_not_evaluated_where_an_imported_play_is_skipped(String cluster, String order, int changes)
            throws Exception {
        Files.writeString(tasks, """
            - hosts: all
              tasks:
                - keep: {key: role}
                  register: role
            - hosts: all
              strategy: {serial: 3, order: role.text, last: role.text == 'leader'}
              tasks:
                - keep: {key: a, value: one}
            """);
        trial.hosts.of("h1").put("role", "leader");
        trial.hosts.of("h2").put("role", "follower");

        assertThat(trial.run("- import_playbook: %s\n  when: cluster == '%s'\n".formatted(tasks, cluster))
                        .failure())
                .isEmpty();

        assertThat(String.join(
                        " ", trial.all(Event.OrderDecided.class).getFirst().hosts()))
                .isEqualTo(order);
        assertThat(trial.hosts.done()).hasSize(changes);
    }

    @Test
    void refreshing_the_order_keeps_a_variable_that_a_skipped_include_would_register() throws Exception {
        Files.writeString(tasks, "- {keep: {key: other}, register: role}\n");
        trial.putEverywhere("role", "follower");
        trial.hosts.of("h1").put("role", "leader");

        Event.RunEnded end = trial.run("""
            - hosts: all
              tasks:
                - {keep: {key: role}, register: role}
                - {include_tasks: %s, when: cluster == 'nobody'}
            - hosts: all
              strategy: {serial: 1, last: role.text == 'leader'}
              tasks:
                - keep: {key: a, value: one}
            """.formatted(tasks));

        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h2 put a=one", "h3 put a=one", "h1 put a=one");
    }
}
