package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code exec} prints, and how it affects the commands that take no run name. */
@Tag("full")
@Tag("shell")
final class ExecCommandTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void createInventory() throws IOException {
        write("hosts", "[web]\nweb1 cluster=a\nweb2 cluster=b\n[web:vars]\nansible_connection=local\n");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("%/", directory + "/"));
    }

    /** Runs a command line in which {@code %/} is the test's directory. */
    private Outcome rappel(String line) throws InterruptedException {
        List<String> words = ShellWords.split(line.replace("%/", directory + "/"), ShellWords.Dialect.POSIX)
                .texts();
        return LocalRuns.rappel(directory, words.toArray(String[]::new));
    }

    @Test
    void a_failed_exec_does_not_take_resume_or_status_from_a_stopped_playbook() throws Exception {
        write("site.yml", "- {hosts: web1, tasks: [{shell: 'test -e %/repaired'}]}");
        rappel("run -y %/site.yml -i %/hosts").expect(FAILED);
        rappel("exec web -y -i %/hosts -a 'test -e %/healthy'").expect(FAILED);

        assertThat(rappel("status").out()).containsSubsequence("site.yml", "Failed.", "other runs:", "exec command");
        write("repaired", "");
        assertThat(rappel("resume -y").expect(0).out()).containsSubsequence("resuming", "site.yml");
    }

    @Test
    void a_failed_exec_is_resumed_if_the_playbook_has_finished() throws Exception {
        write("site.yml", "- {hosts: web1, tasks: [{shell: 'true'}]}");
        rappel("run -y %/site.yml -i %/hosts").expect(0);
        rappel("exec web -y -i %/hosts -a 'test -e %/healthy'").expect(FAILED);

        assertThat(rappel("status").out()).containsSubsequence("exec command", "Failed.", "other runs:", "site.yml");
        write("healthy", "");
        assertThat(rappel("resume -y").expect(0).out()).containsSubsequence("resuming", "exec command");
    }

    @Test
    void a_command_that_has_ended_is_done_or_failed() throws Exception {
        Outcome exec = rappel("exec web -y -i %/hosts -a 'test {{inventory_hostname}} = web1'")
                .expect(FAILED);

        for (String output : List.of(exec.out(), rappel("status").out())) {
            assertThat(output)
                    .contains("web1  done", "web2  failed", "2 hosts, 1 changed, 1 failed")
                    .doesNotContain("not finished");
        }
    }

    @Test
    void an_approved_command_prints_its_output_and_one_more_line() throws Exception {
        String exec = "exec web -i %/hosts -a 'echo {{cluster}}'";

        assertThat(rappel(exec + " -y").expect(0).out().lines().map(String::strip))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("web1  rc=0"),
                        line -> assertThat(line).isEqualTo("a"),
                        line -> assertThat(line).endsWith("web2  rc=0"),
                        line -> assertThat(line).isEqualTo("b"),
                        line -> assertThat(line).startsWith("Done. 2 hosts"));
        assertThat(rappel(exec + " -y -v").expect(0).out()).contains("Plan: 2 hosts", "journal");
        assertThat(rappel(exec).expect(REFUSED).out()).contains("Plan: 2 hosts");
    }

    @Test
    void a_result_takes_one_line_unless_it_is_asked_for() throws Exception {
        write("conf", "a\n");
        String edit = "exec web1 -y -i %/hosts -m lineinfile -a 'path=%/conf line=b'";

        assertThat(rappel(edit).expect(0).out())
                .containsPattern("web1  .*changed=true")
                .doesNotContain("\"changed\"");
        assertThat(rappel(edit).expect(0).out()).containsPattern("web1  .*changed=false");
        assertThat(rappel(edit + " -v").expect(0).out()).contains("\"changed\" : false");
        assertThat(rappel("exec web1 -i %/hosts -m stat -a path=%/conf")
                        .expect(0)
                        .out())
                .contains("\"size\" : 4");
    }

    @Test
    void a_command_that_fails_on_a_shell_operator_names_the_shell_module() throws Exception {
        String pipeline = "exec web1 -y -i %/hosts -a 'ls %/hosts | grep hosts'";
        write("site.yml", "- {hosts: web1, gather_facts: false, tasks: [{command: 'ls %/hosts && true'}]}");

        assertThat(rappel(pipeline).expect(FAILED).out()).contains("`|` was passed", "`-m shell`");
        rappel(pipeline + " -m shell").expect(0);
        assertThat(rappel("run -y --ansible %/site.yml -i %/hosts")
                        .expect(FAILED)
                        .out())
                .contains("`&&` was passed");
        assertThat(rappel("exec web1 -y -i %/hosts -a 'grep -E \"x|y|z\" /dev/null'")
                        .expect(FAILED)
                        .out())
                .doesNotContain("-m shell");
    }
}
