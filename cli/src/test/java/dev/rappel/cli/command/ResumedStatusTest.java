package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The summary of a resumed run covers the earlier attempts, on three names of this machine. */
@Tag("full")
final class ResumedStatusTest {
    @TempDir
    private Path directory;

    /** A check fails while the file with its name and the host's exists; the gate only after the plan has passed it. */
    @BeforeEach
    void createPlaybook() throws IOException {
        write(
                "hosts.ini",
                "one ansible_connection=local\ntwo ansible_connection=local\nzed ansible_connection=local\n");
        write("site.yml", """
            - hosts: all
              tasks:
                - copy: {dest: '@/{{inventory_hostname}}.staged', content: new}
                - shell: {cmd: 'test ! -e @/gate.{{inventory_hostname}} || mkdir @/passed', read_only: true}
            - hosts: all
              strategy:
                serial: 1
                before: [{name: Drain, shell: {cmd: 'true'}}]
                after: [{name: Enable, shell: {cmd: 'test ! -e @/enable.{{inventory_hostname}}'}}]
              tasks:
                - copy: {dest: '@/{{inventory_hostname}}.conf', content: new}
                - command: {cmd: 'test ! -e @/roll.{{inventory_hostname}}', read_only: true}
                - command: {cmd: 'true', disrupts: app}
            """);
    }

    @Test
    void a_resumed_run_that_fails_in_an_earlier_play_keeps_the_status_of_the_other_hosts() throws Exception {
        write("roll.two", "");
        assertThat(run()).contains("one done", "two rolled back", "zed waiting");
        write("gate.zed", "");

        assertThat(rappel("resume", "-y")).contains("one done", "two waiting", "zed started, not finished");
        assertThat(rappel("status")).contains("one done", "two waiting");
    }

    @Test
    void a_finished_host_that_fails_a_check_of_the_resumed_run_is_not_done() throws Exception {
        write("roll.two", "");
        assertThat(run()).contains("one done");
        write("gate.one", "");

        assertThat(rappel("resume", "-y")).contains("one started, not finished");
    }

    @Test
    void a_host_whose_second_hook_has_failed_is_done_only_once_that_has_passed() throws Exception {
        write("enable.two", "");
        assertThat(run()).contains("one done", "two started, not finished", "zed waiting");
        assertThat(rappel("resume", "-y")).contains("one done", "two started, not finished", "zed waiting");
        Files.delete(directory.resolve("enable.two"));

        assertThat(rappel("resume", "-y")).contains("one done", "two done", "zed done");
    }

    @Test
    void a_command_that_has_succeeded_in_the_end_is_not_called_partially_applied() throws Exception {
        write("site.yml", """
            - hosts: one
              tasks:
                - copy: {dest: '@/one.conf', content: new}
                - {name: Migrate, shell: {cmd: 'test ! -e @/migrate'}}
            """);
        write("migrate", "");
        assertThat(run()).contains("may be partially applied");
        Files.delete(directory.resolve("migrate"));
        assertThat(rappel("resume", "-y")).contains("one done");

        assertThat(rappel("undo", "-y"))
                .containsOnlyOnce("cannot be undone and is kept: \"Migrate\"")
                .doesNotContain("partially applied", "partial changes");
    }

    @Test
    void a_host_whose_first_hook_has_failed_is_not_called_untouched() throws Exception {
        write("site.yml", """
            - hosts: all
              strategy:
                serial: 1
                before: [{name: Drain, shell: {cmd: 'test {{inventory_hostname}} != two'}}]
                after: [{name: Enable, shell: {cmd: 'true'}}]
              tasks:
                - command: {cmd: 'true', disrupts: app}
            """);

        assertThat(run()).contains("one done", "two only hooks ran", "zed untouched");
        assertThat(rappel("status")).contains("two only hooks ran", "zed untouched");
    }

    @Test
    void an_undo_is_not_done_until_the_due_hook_has_passed() throws Exception {
        write("site.yml", """
            - hosts: all
              strategy:
                serial: 1
                before: [{name: Drain, shell: {cmd: 'touch @/{{inventory_hostname}}.drained'}}]
                after: [{name: Enable, shell: {cmd: 'test ! -e @/enable && rm @/{{inventory_hostname}}.drained'}}]
              tasks:
                - command: {cmd: 'true', disrupts: app}
            """);
        write("enable", "");
        assertThat(run()).contains("undo: rappel undo");

        assertThat(rappel("undo", "-y")).contains("one: its `after` hook has failed", "Failed.");
        assertThat(rappel("resume", "-y"))
                .contains("one: its `after` hook has failed", "Failed.")
                .doesNotContain("untouched");
        Files.delete(directory.resolve("enable"));

        assertThat(rappel("resume", "-y")).contains("Enable", "Done").doesNotContain("Drain");
        assertThat(directory).isDirectoryNotContaining("glob:**.drained");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resume", "undo"})
    void a_host_that_is_left_out_between_its_hooks_is_not_forgotten(String command) throws Exception {
        write("enable.two", "");
        assertThat(run()).contains("two started, not finished");
        Files.delete(directory.resolve("enable.two"));

        // Neither interrupts another host here.
        String limit = command.equals("resume") ? "one" : "!two";
        assertThat(rappel(command, "-y", "-l", limit)).contains("may have left a host drained", "Done");

        String plan = run("--check");
        Matcher offer = Pattern.compile("finish it first: rappel (" + command + " \\S+ -l all)")
                .matcher(plan);
        assertThat(offer.find()).as(plan).isTrue();
        assertThat(rappel("status")).contains(offer.group(1));
        assertThat(rappel((offer.group(1) + " -y").split(" "))).contains("✓ two Enable", "Done");
        assertThat(run("--check")).doesNotContain("drained");
    }

    @Test
    void plans_warn_of_a_hook_that_an_undo_without_its_playbook_could_not_finish() throws Exception {
        write("enable.two", "");
        assertThat(run()).contains("two started, not finished");
        Files.delete(directory.resolve("enable.two"));
        Path moved = Files.move(directory.resolve("site.yml"), directory.resolve("moved"));

        assertThat(rappel("undo", "-y")).contains("two undone in part, between its hooks");
        Files.move(moved, directory.resolve("site.yml"));

        assertThat(run("--check")).contains("two has not finished its `after` hook", "do the hook's work by hand");
    }

    @Test
    void a_new_run_executes_the_handler_that_a_left_out_host_has_missed() throws Exception {
        write("site.yml", """
            - hosts: all
              tasks:
                - {copy: {dest: '@/{{inventory_hostname}}.conf', content: new}, notify: Reload}
                - shell: {cmd: 'test ! -e @/broken'}
              handlers:
                - {name: Reload, shell: {cmd: 'touch @/{{inventory_hostname}}.loaded'}}
            """);
        write("broken", "");
        assertThat(run("--no-rollback")).contains("are still due");
        Files.delete(directory.resolve("broken"));
        assertThat(rappel("resume", "-y", "-l", "!zed")).contains("Left out: zed");

        assertThat(run()).contains("note: zed: run", "this run executes them");

        assertThat(directory.resolve("zed.loaded")).exists();
        assertThat(run("--check")).doesNotContain("this run executes them");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private String run(String... options) throws InterruptedException {
        Stream<String> command = Stream.of("run", directory + "/site.yml", "-i", directory + "/hosts.ini", "-y");
        return rappel(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private String rappel(String... arguments) throws InterruptedException {
        return LocalRuns.rappel(directory, arguments).text().replaceAll("\\s+", " ");
    }
}
