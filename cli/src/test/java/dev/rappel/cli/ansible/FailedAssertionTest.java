package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans a playbook whose first play checks a requirement. The second has a command that runs during planning. */
@Tag("shell")
final class FailedAssertionTest {
    private static final String NOT_PLANNED = "later plays are not planned";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {assert: {that: "ansible_version.string is version('2.19.0', '<')", msg: too new}, run_once: true}
        {fail: {msg: too new}}
        """)
    void a_failure_on_all_hosts_ends_the_plan(String task) throws Exception {
        assertThat(plan(task, REFUSED))
                .contains("too new", NOT_PLANNED, ": no hosts")
                .doesNotContain("Probe", "Configure");
        assertThat(directory.resolve("probed")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4 | {fail: {msg: too new}, when: inventory_hostname == 'a'}
        4 | {slurp: {src: "{{ playbook_dir }}/missing"}}
        0 | {fail: {msg: too new}, ignore_errors: true}
        0 | {block: [fail: {msg: too new}], rescue: [debug: {msg: rescued}]}
        """)
    void other_failures_do_not(int status, String task) throws Exception {
        assertThat(plan(task, status)).contains("Configure").doesNotContain(NOT_PLANNED);
    }

    private String plan(String task, int status) throws Exception {
        Path inventory = Files.writeString(
                directory.resolve("hosts.ini"), "a ansible_connection=local\nb ansible_connection=local\n");
        Path playbook = Files.writeString(directory.resolve("site.yml"), """
            - hosts: all
              gather_facts: false
              tasks:
                - %s
            - hosts: all
              gather_facts: false
              tasks:
                - {name: Probe, command: "touch {{ playbook_dir }}/probed", check_mode: false, changed_when: false}
                - {name: Configure, copy: {content: x, dest: "{{ playbook_dir }}/{{ inventory_hostname }}"}}
            """.formatted(task));
        LocalRuns.Outcome outcome = LocalRuns.rappel(
                directory, "plan", "-v", "--ansible", playbook.toString(), "-i" + inventory, "--no-save");
        outcome.expect(status);
        return outcome.text().replaceAll("\\s+", " ");
    }
}
