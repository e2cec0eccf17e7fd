package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.RappelProcess;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.secret.SecretMasker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the command against the control machine. */
@Tag("full")
final class LocalRunTest {
    @TempDir
    Path directory;

    private String output = "";

    private int rappel(Path workingDirectory, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(RappelProcess.commandLine(arguments))
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ANSIBLE_"));
        builder.environment()
                .putAll(Map.of(
                        "RAPPEL_STATE", directory + "/state", "HOME", directory.toString(), "LC_ALL", "C.UTF-8"));
        Process process = builder.start();
        output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor();
    }

    @Test
    void verbose_shows_output_without_secrets() throws Exception {
        Files.writeString(directory.resolve("token"), "hunter2");
        Files.writeString(directory.resolve("site.yml"), """
            - hosts: localhost
              vars: {token: !secret hunter2}
              secrets: [hidden]
              tasks:
                - debug: {msg: "{{ token }}"}
                - shell: head -c 3 token; sleep 0.2; tail -c 4 token; printf '\\n\\033[2J' ; echo oops >&2
                - shell: echo $((1000 + 234))x
                  register: hidden
            """);
        assertThat(rappel(directory, "run", "site.yml", "-y", "-v")).as(output).isZero();
        assertThat(output)
                .contains("localhost | " + SecretMasker.MASK + "\n", "localhost ! oops\n")
                .doesNotContain("hunter2", "\033", "1234x");
        try (Stream<Path> runs = Files.list(directory.resolve("state/runs"))) {
            assertThat(runs.findFirst().orElseThrow().resolve("journal.jsonl"))
                    .content(StandardCharsets.UTF_8)
                    .doesNotContain("\"event\":\"output\"");
        }
    }

    @Test
    void two_names_of_this_machine_are_planned_as_one() throws Exception {
        write("hosts", "a ansible_connection=local\nb ansible_connection=local\n");
        write("site.yml", """
            - hosts: a
              tasks:
                - copy: {dest: @/conf, content: "one\\n"}
            - hosts: b
              tasks:
                - copy: {dest: @/conf, content: "two\\n"}
            """.replace("@", directory.toString()));
        assertThat(rappel(directory, "run", "-i", "hosts", "site.yml", "-y"))
                .as(output)
                .isZero();
        assertThat(output).containsPattern("-one\\s+\\+two");
    }

    @Test
    void a_saved_plan_depends_on_its_guard_files_and_omits_their_secrets() throws Exception {
        write("ledger.yml", GuardVariableTest.GUARD);
        write("site.yml", "- {hosts: localhost, tasks: [{copy: {dest: " + directory + "/conf, content: new}}]}\n");
        assertThat(rappel(
                        directory,
                        "plan",
                        "site.yml",
                        "--out",
                        "plan.json",
                        "-e",
                        "rappel_guards=ledger.yml",
                        "-e",
                        "ledger_key=open-sesame"))
                .as(output)
                .isZero();
        assertThat(output + Files.readString(directory.resolve("plan.json"))).doesNotContain("sesame");

        write("ledger.yml", GuardVariableTest.GUARD.replace("> 0", "> 1"));

        assertThat(rappel(directory, "run", "plan.json", "-y", "-e", "ledger_key=open-sesame"))
                .as(output)
                .isEqualTo(5);
        assertThat(output).contains("ledger.yml has changed");
    }

    @Test
    void a_plan_that_was_saved_without_allowances_runs() throws Exception {
        Path released = Path.of("src/test/resources/released/without-allowances");
        Files.copy(released.resolve("site.yml"), directory.resolve("site.yml"));
        write(
                "plan.json",
                Files.readString(released.resolve("plan.json")).replace("/tmp/released-plan", directory.toString()));
        assertThat(rappel(directory, "run", "plan.json", "-y")).as(output).isZero();
        assertThat(output).contains("may remove " + directory.resolve("scratch"));
        assertThat(directory.resolve("result")).hasContent("built");
        assertThat(directory.resolve("scratch")).doesNotExist();
    }

    @Test
    void a_source_that_earlier_tasks_write_is_known_later() throws Exception {
        Files.writeString(directory.resolve("hosts"), "here ansible_connection=local\n");
        Files.writeString(directory.resolve("remote"), "new");
        for (String name : List.of("fetched", "written", "built", "untouched")) {
            Files.writeString(directory.resolve(name), "old");
            Files.writeString(directory.resolve(name + ".sent"), "older");
        }
        Files.writeString(directory.resolve("site.yml"), """
            - hosts: here
              gather_facts: false
              tasks:
                - fetch: {src: @/remote, dest: @/fetched, flat: true}
                - {name: fetched, copy: {src: @/fetched, dest: @/fetched.sent}}
                - {copy: {content: new, dest: @/written}, delegate_to: localhost}
                - {name: written, copy: {src: @/written, dest: @/written.sent}}
                - {name: untouched, copy: {src: @/untouched, dest: @/untouched.sent}}
                - {shell: printf new > @/built, delegate_to: localhost}
                - {name: built, copy: {src: @/built, dest: @/built.sent}}
            """.replace("@", directory.toString()));
        assertThat(rappel(directory, "run", "--ansible", "-i", "hosts", "site.yml", "-y"))
                .as(output)
                .isZero();
        for (String name : List.of("fetched", "written", "built")) {
            assertThat(output).containsPattern(name + " +here +\\? known after earlier tasks");
            assertThat(directory.resolve(name + ".sent")).hasContent("new");
        }
        assertThat(output).containsPattern("untouched +here +~ ");
    }

    @Test
    void a_read_only_playbook_prints_its_result_once_even_if_it_is_blocked() throws Exception {
        write("site.yml", """
            - hosts: localhost
              tasks:
                - debug: {msg: "NAME  SIZE\\n   a     1"}
                - {name: Healthy, assert: {that: "state == 'up'", fail_msg: it is down}}
            """);

        assertThat(rappel(directory, "run", "site.yml", "-e", "state=up"))
                .as(output)
                .isZero();
        assertThat(output).isEqualTo("NAME  SIZE\n   a     1\n");

        assertThat(rappel(directory, "run", "site.yml", "-e", "state=down")).isEqualTo(ExitCode.REFUSED.number());
        assertThat(output)
                .startsWith("NAME  SIZE\n   a     1\nrappel: Healthy\n")
                .containsOnlyOnce("it is down");

        assertThat(rappel(directory, "run", "site.yml", "-e", "state=down", "--json"))
                .isEqualTo(ExitCode.REFUSED.number());
        assertThat(output)
                .containsSubsequence(
                        "\"event\":\"result\"", "\"event\":\"message\"", "\"event\":\"failed\"", "it is down");
    }

    @Test
    void a_native_change_that_is_known_later_is_shown_for_approval() throws Exception {
        write("site.yml", """
            - hosts: localhost
              tasks:
                - {command: "true", register: first}
                - {name: Write, copy: {content: "{{first.stdout}}", dest: %s/written}}
                - {name: Print, debug: {msg: "{{first.stdout}}"}}
            """.formatted(directory));

        assertThat(rappel(directory, "plan", "site.yml", "--no-save"))
                .as(output)
                .isZero();
        assertThat(output)
                .containsPattern("Write .*known once an earlier task has set first")
                .contains("1 task known later (and 1 read-only)");
    }

    @Test
    void a_failing_exec_prints_the_output_once() throws Exception {
        rappel(
                directory,
                "exec",
                "localhost",
                "-m",
                "shell",
                "-a",
                "echo $((6 * 7))out; echo $((6 * 7))err >&2; exit 3",
                "-y");

        assertThat(output).containsOnlyOnce("42out").containsOnlyOnce("42err").contains("rc=3");
    }

    @Test
    void no_log_hides_the_content_of_a_copied_file() throws Exception {
        Files.writeString(directory.resolve("token"), "hunter2");
        Files.writeString(directory.resolve("site.yml"), """
            - hosts: localhost
              gather_facts: false
              tasks:
                - {copy: {src: token, dest: %s/sent}, no_log: true}
            """.formatted(directory));
        rappel(directory, "plan", "--ansible", "site.yml");
        assertThat(output).contains("not shown").doesNotContain("hunter2");
    }

    @Test
    void exec_passes_its_arguments_as_text_and_prints_the_output() throws Exception {
        assertThat(rappel(directory, "exec", "localhost", "-a", "printf 'a: #%s\\n' \"b'\n- c\"", "-y"))
                .as(output)
                .isZero();
        assertThat(output).containsSubsequence("localhost  rc=0", "a: #b'\n", "- c\n");
        assertThat(rappel(directory, "exec", "localhost", "-m", "ping", "-a", "{\"data\": \"x y\"}"))
                .as(output)
                .isZero();
        assertThat(output).contains("\"ping\" : \"x y\"");
    }

    private void write(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void a_native_play_runs_roles_first_and_notifies_their_handlers() throws Exception {
        write("roles/app/defaults/main.yml", "{port: 1, level: role, colour: red}");
        write("roles/app/tasks/main.yml", """
            - shell: echo role {{ port + 1 }} {{ level }} {{ colour | upper }} {{ token | length }} >> log
              notify: Report
            - debug: msg="token {{ token }}"
            """);
        write("roles/app/handlers/main.yml", """
            - {name: Restart, shell: echo restart >> log}
            - {name: Report, shell: echo hidden >> log}
            """);
        write("site.yml", """
            - hosts: localhost
              gather_facts: false
              defaults: {level: play}
              vars: {port: 80, token: hunter2}
              secrets: [token]
              roles: [{role: app, tags: app}]
              tasks:
                - block: [{shell: "echo task {{port}} >> log"}]
                  notify: Restart
                  tags: own
              handlers:
                - {name: Report, shell: echo report >> log}
            """);

        assertThat(rappel(directory, "run", "site.yml", "-y")).as(output).isZero();
        assertThat(output).contains("localhost  " + SecretMasker.MASK).doesNotContain("hunter2", "warning");
        assertThat(directory.resolve("log")).hasContent("role 81 play RED 7\ntask 80\nrestart\nreport");

        Files.delete(directory.resolve("log"));
        assertThat(rappel(directory, "run", "site.yml", "-y", "--skip-tags", "app"))
                .as(output)
                .isZero();
        assertThat(directory.resolve("log")).hasContent("task 80\nrestart");
    }

    @Test
    void the_command_suggested_for_an_ansible_playbook_runs_it() throws Exception {
        write("site.yml", """
            - hosts: localhost
              gather_facts: false
              tasks:
                - shell: echo {{ item | upper }} >> log
                  with_items: [a, b]
            """);
        assertThat(rappel(directory, "plan", "site.yml", "-e", "token=hunter2")).isEqualTo(65);
        assertThat(output).contains("`rappel plan site.yml -e ").doesNotContain("hunter2");

        assertThat(rappel(directory, "run", "site.yml", "-y")).isEqualTo(65);
        assertThat(output).containsOnlyOnce("error[").contains("R0343", "site.yml:4:");
        String command = output.replaceFirst("(?s).*`rappel (run [^`]*)`.*", "$1");

        assertThat(rappel(directory, (command + " -y").split(" "))).as(output).isZero();
        assertThat(directory.resolve("log")).hasContent("A\nB");
    }

    @Test
    void exec_needs_approval_and_hosts() throws Exception {
        assertThat(rappel(directory, "exec", "localhost", "-a", "touch file"))
                .as(output)
                .isEqualTo(4);
        assertThat(directory.resolve("file")).doesNotExist();
        assertThat(rappel(directory, "exec", "web", "-i", "a,", "-m", "ping"))
                .as(output)
                .isEqualTo(65);
    }

    @Test
    void the_next_commands_keep_the_configuration_in_another_directory() throws Exception {
        Path project = Files.createDirectory(directory.resolve("project"));
        Files.writeString(project.resolve("ansible.cfg"), "[defaults]\ninventory = hosts\n");
        Files.writeString(project.resolve("hosts"), "here ansible_connection=local\n");
        Path ready = directory.resolve("ready");
        assertThat(rappel(project, "exec", "all", "--ansible", "-a", "test -e " + ready, "-y", "--json"))
                .as(output)
                .isEqualTo(3);
        JsonNode next =
                JsonMapper.shared().readTree(output.lines().toList().getLast()).path("next");
        assertThat(next).hasSize(2);
        Files.createFile(ready);
        for (JsonNode command : next) {
            String[] arguments = Stream.concat(
                            command.path("arguments").valueStream().map(each -> each.asString("")), Stream.of("-y"))
                    .toArray(String[]::new);
            assertThat(rappel(directory, arguments)).as(output).isZero();
            assertThat(output).contains("here  rc=0");
        }
    }
}
