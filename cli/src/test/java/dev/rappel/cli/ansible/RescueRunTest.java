package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs playbooks with {@code rescue} and {@code always} that mean the same in both languages. */
@Tag("full")
final class RescueRunTest {

    @TempDir
    private Path directory;

    private static String log(String word) {
        return "{shell: 'echo " + word + " >>{{playbook_dir}}/log'}";
    }

    private LocalRuns.Outcome run(boolean ansible, String keywords) throws Exception {
        Path site = write("site.yml", "- hosts: all\n  gather_facts: false\n" + keywords.indent(2));
        Path hosts = write("hosts.ini", "one ansible_connection=local\n");
        List<String> arguments = new ArrayList<>(List.of("run", site.toString(), "-y", "-i", hosts.toString()));
        if (ansible) {
            arguments.add("--ansible");
        }
        return LocalRuns.rappel(directory, arguments.toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private List<String> logged() throws IOException {
        return Files.readAllLines(directory.resolve("log"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_rescued_failure_keeps_the_changes(boolean ansible) throws Exception {
        String tasks = """
            tasks:
              - block:
                  - copy: {content: new, dest: "{{playbook_dir}}/conf"}
                  - {name: Migrate, shell: exit 3}
                  - %s
                rescue: [%s]
                always: [%s]
            """.formatted(
                        log("rest"), log("{{ansible_failed_task.name}} {{ansible_failed_result.rc}}"), log("undrain"));

        assertThat(run(ansible, tasks).expect(0).text()).contains("only on failure");

        assertThat(logged()).containsExactly("Migrate 3", "undrain");
        assertThat(directory.resolve("conf")).hasContent("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_failure_that_the_plan_foresees_is_rescued(boolean ansible) throws Exception {
        String tasks = """
            tasks:
              - block:
                  - assert: {that: "1 == 2"}
                  - copy: {content: body, dest: "{{playbook_dir}}/conf"}
                rescue:
                  - copy: {content: rescue, dest: "{{playbook_dir}}/conf"}
              - lineinfile: {path: "{{playbook_dir}}/conf", line: after}
              - block: [{fail: {msg: again}}]
                rescue: [{meta: flush_handlers}]
            """;

        run(ansible, tasks).expect(0);

        assertThat(directory.resolve("conf")).hasContent("rescue\nafter");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_resumed_run_repeats_what_always_has_reverted(boolean ansible) throws Exception {
        Path conf = write("conf", "old");
        String tasks = """
            tasks:
              - block:
                  - %s
                  - copy: {content: new, dest: "{{playbook_dir}}/conf"}
                  - command: test -e {{playbook_dir}}/fixed
                always:
                  - %s
                  - copy: {content: done, dest: "{{playbook_dir}}/status"}
            """.formatted(log("drain"), log("undrain $(cat {{playbook_dir}}/conf)"));

        run(ansible, tasks).expect(NEEDS_ATTENTION); // No rollback reverts a command.
        assertThat(conf).hasContent("old");
        assertThat(directory.resolve("status")).exists();

        write("fixed", "");
        LocalRuns.rappel(directory, "resume", "-y").expect(0);

        assertThat(logged()).containsExactly("drain", "undrain old", "drain", "undrain new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_run_of_a_handler_has_its_own_rescue(boolean ansible) throws Exception {
        write(
                "handler.yml",
                "- {block: [{command: 'false'}], rescue: [%s], always: [%s]}".formatted(log("rescue"), log("always")));
        String tasks = """
            tasks:
              - {command: "true", notify: Reload}
              - meta: flush_handlers
              - {command: "true", notify: Reload}
            handlers:
              - {name: Reload, include_tasks: handler.yml}
            """;

        run(ansible, tasks).expect(0);

        assertThat(logged()).containsExactly("rescue", "always", "rescue", "always");
    }

    @Test
    void a_rescue_reads_the_output_of_a_read_only_command() throws Exception {
        String probe = "{shell: {cmd: 'echo out; exit 3', read_only: true}, register: probe}";

        run(false, "tasks: [{block: [%s], rescue: [%s]}]".formatted(probe, log("{{probe.rc}} {{probe.stdout}}")))
                .expect(0);

        assertThat(logged()).containsExactly("3 out");
    }

    @Test
    void a_missing_include_is_rescued() throws Exception {
        run(true, "tasks: [{block: [{include_tasks: nowhere.yml}], rescue: [%s]}]".formatted(log("rescue")))
                .expect(0);

        assertThat(logged()).containsExactly("rescue");
    }
}
