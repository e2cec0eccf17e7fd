package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks that define variables whose names a plan cannot know. */
@SuppressWarnings("NullAway.Init")
@Tag("full")
final class LateVariablesTest {
    private static final String COPY = "copy: {src: source, dest: '{{ playbook_dir }}/join.yml'}";
    private static final String COMMAND = "command: cp {{ playbook_dir }}/source {{ playbook_dir }}/join.yml";
    private static final String INCLUDE = "include_vars: join.yml";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        write("hosts.ini", "one ansible_connection=local colour=inventory\n");
        write("source", "colour: new\nadded: '{{ colour }}er'\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {COPY + "|true", COPY + "|false", COMMAND + "|true", COMMAND + "|false"},
            quoteCharacter = '^')
    void a_file_that_the_play_writes_is_read_when_it_is_due(String writer, boolean exists) throws Exception {
        if (exists) {
            write("join.yml", "colour: stale\n");
        }
        play(writer, INCLUDE, result("{{ colour }} {{ added }}"));

        assertThat(run().expect(0).text()).contains("known once an earlier task has set colour");

        assertThat(directory.resolve("result")).hasContent("new newer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rappel_guards: []", "ansible_become_user: other", "once: true"})
    void a_written_file_cannot_change_what_the_plan_relies_on(String variable) throws Exception {
        write("source", variable + "\n");
        play(COPY, INCLUDE, "{run_once: '{{ once | default(false) }}', " + result("ran") + "}");

        LocalRuns.Outcome outcome = run();

        assertThat(outcome.code()).isNotZero();
        assertThat(outcome.text()).contains("changing `" + variable.substring(0, variable.indexOf(':')) + "`");
        assertThat(directory.resolve("result")).doesNotExist();
    }

    @Test
    void a_late_variable_cannot_change_the_setting_of_a_guard() throws Exception {
        FakeCluster cluster = new FakeCluster(directory);

        assertThat(cluster.run("""
            - hosts: db
              gather_facts: false
              vars: {rappel_command_turns: "{{ turns }}", turns: true}
              tasks:
                - {command: probe, args: {disrupts: none}, register: r}
                - set_fact: {"{{ r.stdout }}turns": false}
                - command: dbctl bounce
            """).orElseThrow().getMessage()).contains("setting `turns`");
    }

    @Test
    void set_fact_takes_names_from_results() throws Exception {
        play(
                "{command: echo colour db_port, register: r}",
                "{set_fact: {'{{ item }}': '{{ item | length }}'}, loop: '{{ r.stdout.split() }}'}",
                "set_fact: {db_port: '{{ db_port + 1 }}'}",
                result(
                        "{{ colour }} {{ hostvars.one.db_port }} {{ q('varnames', '_port$') | select('match', 'db') | join }}"));

        assertThat(run().expect(0).text()).contains("known once an earlier task has set colour");

        assertThat(directory.resolve("result")).hasContent("6 8 db_port");
    }

    @Test
    void a_name_with_another_prefix_stays_known() throws Exception {
        play(
                "{command: echo a, register: r}",
                "set_fact: {'port_{{ r.stdout }}': 1}",
                "{set_fact: {'{{ item }}': '{{ r.rc }}'}, loop: [b]}",
                "{frobnicate: {}, when: colour != 'inventory'}",
                result("{{ port_a }} {{ b }}"));

        run().expect(0);

        assertThat(directory.resolve("result")).hasContent("1 0");
    }

    @Test
    void a_run_that_is_killed_after_removing_the_file_resumes_with_its_variables() throws Exception {
        play(
                COPY,
                INCLUDE,
                "set_fact: {'{{ colour }}_name': '{{ added }}'}",
                "file: {path: '{{ playbook_dir }}/join.yml', state: absent}",
                result("{{ new_name }}"));
        run().expect(0);
        Path journal;
        try (Stream<Path> files = Files.walk(directory)) {
            journal = files.filter(file -> file.endsWith("journal.jsonl"))
                    .findFirst()
                    .orElseThrow();
        }
        List<String> lines = Files.readAllLines(journal);
        long lastTask = lines.reversed().stream()
                .takeWhile(line -> !line.contains("\"task_started\""))
                .count();
        String ownProcess = "(\"(?:pid|process)\":)" + ProcessHandle.current().pid();
        Files.write(
                journal,
                lines.stream()
                        .limit(lines.size() - lastTask)
                        .map(line -> line.replaceFirst(ownProcess, "$1" + Integer.MAX_VALUE))
                        .toList());
        Files.delete(directory.resolve("result"));

        LocalRuns.rappel(directory, "resume", "-y").expect(0);

        assertThat(directory.resolve("result")).hasContent("newer");
        assertThat(directory.resolve("join.yml")).doesNotExist();
    }

    private static String result(String content) {
        return "copy: {dest: '{{ playbook_dir }}/result', content: \"" + content + "\"}";
    }

    private void play(String... tasks) throws IOException {
        write(
                "site.yml",
                "- hosts: all\n  gather_facts: false\n  tasks:\n    - " + String.join("\n    - ", tasks) + "\n");
    }

    private LocalRuns.Outcome run() throws InterruptedException {
        return LocalRuns.rappel(
                directory,
                "run",
                directory.resolve("site.yml").toString(),
                "--ansible",
                "--no-ansible-core",
                "-y",
                "-i" + directory.resolve("hosts.ini"));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }
}
