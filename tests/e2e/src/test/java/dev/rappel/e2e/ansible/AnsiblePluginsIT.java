package dev.rappel.e2e.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins and modules that a real ansible-core runs, on a local connection. */
@Tag("slow")
@Tag("modules")
final class AnsiblePluginsIT {
    private final Path directory;

    AnsiblePluginsIT(@TempDir Path directory) throws Exception {
        this.directory = directory;
        write("hosts.ini", "here ansible_connection=local\n");
        write("filter_plugins/own.py", """
            import signal
            from jinja2 import pass_context

            class FilterModule:
                def filters(self):
                    return {
                        "wrap": lambda value, times=1: {"items": [value] * times},
                        "variable": pass_context(lambda context, name: context[name]),
                        "as_number": lambda value: int(value),
                        "hang": lambda value: signal.pause(),
                    }
            """);
        write("roles/own/test_plugins/own.py", """
            class TestModule:
                def tests(self):
                    return {"longer_than": lambda value, size: len(value) > size}
            """);
        write("collections/ansible_collections/acme/tools/plugins/filter/twice.py", """
            class FilterModule:
                def filters(self):
                    return {"twice": lambda value: value * 2}
            """);
        write("roles/own/tasks/main.yml", "[]\n");
    }

    @Test
    void filters_and_tests_keep_types_and_template_nothing() throws Exception {
        play("""
            - set_fact: {raw: !unsafe "{{ 6 * 7 }}", colour: red}
            - assert:
                that:
                  - "(1.5 | wrap(times=2)) == {'items': [1.5, 1.5]}"
                  - (raw | wrap)['items'][0] | length == 11
                  - "[1, '1'] | map('acme.tools.twice') == [2, '11']"
                  - "['a', 'abc'] | select('longer_than', 2) == ['abc']"
                  - "'colour' | variable == 'red'"
                  - "'a b' | wordcount == 2"
                  - "('a' | hash('sha3_224')).startswith('9e86ff69')"
                  - "{'a': 1} | community.general.dict_kv('k') == {'k': {'a': 1}}"
            - copy: {dest: "{{ playbook_dir }}/out", content: "{{ '52:54:00' | community.general.random_mac }}"}
            """);

        rappel(0, "run", "-y");

        assertThat(directory.resolve("out")).content().startsWith("52:54:00:");
    }

    @Test
    void check_reports_mistakes_with_their_position() throws Exception {
        play("""
            - {command: "true", register: later}
            - debug: {msg: "{{ 1 | wrapp }}"}
            - debug: {msg: "{{ later.stdout_lines | select('longer_then', 1) }}"}
            - debug: {msg: "{{ '2020-01-01 00:00:00' | to_datetime }}"}
            - {debug: {msg: "{{ 1 | hang }}"}, vars: {rappel_plugin_timeout: 1s}}
            """);

        assertThat(rappel(INVALID, "check"))
                .contains("site.yml:6:", "`wrap`", "site.yml:7:", "`longer_than`")
                .contains("datetime as a result", "did not finish within 1s", "rappel_plugin_timeout");
    }

    @Test
    void an_exception_has_the_position_of_the_call() throws Exception {
        play("""
            - debug: {msg: "{{ 'seven' | as_number }}"}
            """);

        assertThat(rappel(INVALID, "check")).contains("site.yml:5:", "the filter `as_number` failed", "seven");
        assertThat(rappel(INVALID, "check", "--no-ansible-core")).contains("is not supported", "--no-ansible-core");
    }

    @Test
    void lookups_run_only_after_approval_and_once_for_each_use() throws Exception {
        write("lookup_plugins/own.py", """
            from ansible.plugins.lookup import LookupBase

            open("imported", "w").close()

            class LookupModule(LookupBase):
                def run(self, terms, variables, **options):
                    return [{"term": terms[0], "colour": variables["colour"], **options}]
            """);
        write("hosts.ini", "here ansible_connection=local\nthere ansible_connection=local\n");
        write("group_vars/all.yml", """
            colour: red
            unused: "{{ lookup('pipe', 'echo unused >> calls') }}"
            """);
        play("""
            - copy:
                dest: "{{ playbook_dir }}/{{ inventory_hostname }}-{{ item }}"
                content: "{{ lookup('pipe', 'echo argument >> calls; cat raw') }}"
              with_lines: echo loop >> calls; seq 2
              when: lookup('pipe', 'echo when >> calls') == ''
              register: copied
              notify: notified
            - {debug: {var: item}, with_lines: echo skipped >> calls, when: false}
            - assert:
                that:
                  - "lookup('own', 1, size=2) == {'term': 1, 'colour': 'red', 'size': 2}"
                  - lookup('pipe', 'false', errors='ignore') is none
                  - query('varnames', '^unus') == ['unused']
                  - copied.results | map(attribute='item') == ['1', '2']
            - command: "true"
              until: lookup('pipe', 'echo until >> calls; grep -c until calls') == '2'
              delay: 0
              run_once: true
            """, """
            handlers:
              - {name: notified, debug: {msg: "{{ lookup('pipe', 'echo handler >> calls') }}"}}
              - {name: other, debug: {var: item}, with_lines: echo unnotified >> calls}
            """);
        write("raw", "{{ 6 * 7 }}");

        rappel(0, "check");
        assertThat(rappel(0, "plan")).contains("known after the lookup `lines`");
        assertThat(rappel(REFUSED, "run")).contains("--yes");
        assertThat(directory.resolve("calls")).doesNotExist();
        assertThat(directory.resolve("imported")).doesNotExist();

        rappel(0, "run", "-y");

        assertThat(calls()).isEqualTo(Map.of("loop", 2L, "when", 4L, "argument", 4L, "until", 2L, "handler", 2L));
        assertThat(directory.resolve("there-2")).hasContent("{{ 6 * 7 }}");
    }

    @Test
    void a_playbook_that_only_reads_needs_approval_for_a_lookup() throws Exception {
        play("""
            - {name: "{{ lookup('pipe', 'echo title >> calls') }}", debug: {msg: hello}}
            """);
        rappel(0, "run");

        for (String task : List.of(
                "{debug: {msg: \"{{ lookup('pipe', 'echo x >> calls') }}\"}}",
                "{assert: {that: \"lookup('pipe', 'echo x >> calls') == ''\"}}",
                "{stat: {path: /}, failed_when: \"lookup('pipe', 'echo x >> calls') != ''\"}")) {
            play("- " + task);
            rappel(REFUSED, "run");
        }
        assertThat(directory.resolve("calls")).doesNotExist();

        rappel(0, "run", "-y");
        assertThat(calls()).isEqualTo(Map.of("x", 1L));
    }

    @Test
    void a_templated_var_of_debug_runs_no_lookup() throws Exception {
        play("""
            - set_fact: {text: "lookup('pipe', 'echo x >> calls')"}
            - debug: {var: "{{ text }}"}
            """);

        assertThat(rappel(REFUSED, "run", "-y")).contains("the lookup `pipe` in a templated `var`");
        assertThat(directory.resolve("calls")).doesNotExist();
    }

    @Test
    void a_test_sees_the_files_that_the_run_creates() throws Exception {
        play("""
            - file: {src: missing, dest: "{{ playbook_dir }}/link", state: link, force: true, follow: false}
            - debug: {msg: "exists: {{ (playbook_dir ~ '/link') is link_exists }}"}
            """);

        assertThat(rappel(0, "run", "-y")).contains("exists: True");
    }

    @Test
    void the_checks_of_a_fleet_run_a_lookup_only_with_approval() throws Exception {
        write("hosts.ini", "here ansible_connection=local cluster=one\n");
        play("""
            - debug: {msg: "{{ lookup('pipe', 'echo x >> calls') }}"}
            """);

        assertThat(rappel(REFUSED, "run", "--each", "cluster")).contains("only after approval");
        assertThat(directory.resolve("calls")).doesNotExist();

        rappel(0, "run", "--each", "cluster", "-y");
        assertThat(calls()).isEqualTo(Map.of("x", 1L));
    }

    @Test
    void resume_repeats_only_the_lookups_of_the_failed_task_and_no_password_is_shown() throws Exception {
        String tasks = """
            - set_fact: {word: "{{ lookup('password', '/dev/null chars=ascii_letters') }}"}
            - shell: "echo {{ word }} {{ item }} {{ lookup('pipe', 'echo finished >> calls; date +%N') }} >> {{ playbook_dir }}/out"
              with_lines: echo loop >> calls; seq 2
            - debug: {var: word}
            - shell: "test {{ lookup('pipe', 'echo failed >> calls; cat gate') }} = open && echo {{ word }} >> {{ playbook_dir }}/out"
            """;
        play(tasks);
        write("gate", "closed");
        String output = rappel(NEEDS_ATTENTION, "run", "-y", "-v");
        output += execute(NEEDS_ATTENTION, "resume", "-y", "--json");
        write("gate", "open");
        play("- debug: {msg: inserted}\n" + tasks);

        output += execute(0, "resume", "-y", "-v");

        assertThat(calls()).isEqualTo(Map.of("loop", 1L, "finished", 2L, "failed", 3L));
        List<String> lines = Files.readAllLines(directory.resolve("out"));
        String password = lines.getLast();
        assertThat(lines).hasSize(3).allMatch(line -> line.startsWith(password));
        assertThat(password).hasSize(20);
        assertThat(output).doesNotContain(password);
        assertThat(LocalCommand.of("grep", "-rlE", "--exclude=*.secrets", password + "|:(plain|secret):", "state")
                        .in(directory)
                        .run()
                        .out())
                .isEmpty();
    }

    @Test
    void resume_neither_stores_nor_replaces_a_password_and_repeats_no_lookup_that_it_could_not_keep() throws Exception {
        play("""
            - shell: "echo {{ lookup('pipe', 'echo large >> calls; seq 100000') | length }}"
            - set_fact: {word: "{{ lookup('password', playbook_dir ~ '/word chars=ascii_letters') }}"}
            - shell: "echo {{ word }} {{ lookup('password', '/dev/null chars=digits') }} >> {{ playbook_dir }}/out; test -e {{ playbook_dir }}/gate"
            """);
        rappel(NEEDS_ATTENTION, "run", "-y");
        String word = Files.readString(directory.resolve("word"));
        Files.delete(directory.resolve("word"));

        assertThat(execute(NEEDS_ATTENTION, "resume", "-y")).contains("returns another secret");
        write("word", word);
        write("gate", "");
        execute(0, "resume", "-y");

        assertThat(calls()).isEqualTo(Map.of("large", 1L));
        List<String> lines = Files.readAllLines(directory.resolve("out"));
        assertThat(lines).hasSize(2).containsOnly(lines.getFirst());
        String stored =
                Base64.getUrlEncoder().encodeToString(("[\"" + word.strip() + "\"]").getBytes(StandardCharsets.UTF_8));
        assertThat(LocalCommand.of("grep", "-rlE", word.strip() + "|" + stored, "state")
                        .in(directory)
                        .run()
                        .out())
                .isEmpty();
    }

    @Test
    void dates_and_durations_can_be_computed_with() throws Exception {
        play("""
            - set_fact: {start: "2024-02-27 10:00:00", end: "2024-03-01 11:30:00"}
            - assert:
                that:
                  - ((end | to_datetime) - (start | to_datetime)).days == 3
                  - ((end | to_datetime) - (start | to_datetime)).total_seconds() == 264600.0
                  - (start | to_datetime).strftime('%d.%m.%Y') == '27.02.2024'
                  - (start | to_datetime) < (end | to_datetime)
                  - (start | to_datetime).replace(year=2025).date() | string == '2025-02-27'
                  - (start | to_datetime).nothing is undefined
                  - not ((end | to_datetime) - (end | to_datetime))
                  - "'in ' ~ ((end | to_datetime) - (start | to_datetime)) * 2 == 'in 6 days, 3:00:00'"
                  - ('2024-01-01 +0200' | to_datetime('%Y-%m-%d %z')).timestamp() == 1704060000
            """);

        rappel(0, "run", "-y");
    }

    @Test
    void undo_notices_an_edit_of_a_file_that_came_from_a_lookup() throws Exception {
        write("out", "old");
        play("""
            - copy: {dest: "{{ playbook_dir }}/out", content: "{{ lookup('pipe', 'echo x >> calls; date +%N') }}"}
            """);
        rappel(0, "run", "-y");
        write("out", "edited");

        execute(REFUSED, "undo", "-y");

        assertThat(directory.resolve("out")).hasContent("edited");
        assertThat(calls()).isEqualTo(Map.of("x", 1L));
    }

    @Test
    void check_reports_a_misspelt_lookup() throws Exception {
        play("""
            - debug: {msg: "{{ lookup('pipee', 'true') }}"}
            - {debug: {var: item}, with_liness: "true"}
            """);

        assertThat(rappel(INVALID, "check")).contains("site.yml:5:", "`pipe`", "`with_liness`", "`lines`");
    }

    @Test
    void an_action_group_provides_defaults_and_warnings_are_shown() throws Exception {
        String collection = "collections/ansible_collections/acme/tools/";
        write(collection + "meta/runtime.yml", "action_groups: {main: [echo, ansible.builtin.copy], other: []}\n");
        write(collection + "plugins/modules/echo.py", """
            from ansible.module_utils.basic import AnsibleModule

            module = AnsibleModule(dict(mode={}, content={}))
            module.warn("the disk is slow")
            module.deprecate("use shout", version="9.0.0", collection_name="acme.tools")
            module.exit_json(**module.params)
            """);
        play("""
            - {acme.tools.echo: {}, register: echo}
            - assert: {that: ["echo.mode == '0600'", "echo.content == 'own'", "echo.warnings == ['the disk is slow']"]}
            - copy: {dest: "{{ playbook_dir }}/out"}
            """, """
            module_defaults:
              acme.tools.echo: {content: own, disrupts: none}
              group/acme.tools.main: {mode: "0600", content: group}
              group/acme.tools.other: {unknown: 1}
            """);

        String python =
                "ansible_python_interpreter=" + AnsibleCore.install().bin().resolve("python");
        assertThat(rappel(0, "run", "-y", "-e", python)).contains("warning: the disk is slow", "deprecated: use shout");
        assertThat(directory.resolve("out")).hasContent("group");

        play("- acme.tools.echo: {}\n", "module_defaults: {group/acme.tools.mian: {}}\n");
        assertThat(rappel(INVALID, "check")).contains("the action group `group/acme.tools.mian`");
    }

    @Test
    void synchronize_copies_through_the_connection_and_reports_a_failure() throws Exception {
        assumeTrue(LocalCommand.of("sh", "-c", "command -v rsync").run().ok(), "rsync is not installed");
        write("files/tree/a b", "one");
        write("pushed/stale", "");
        play("""
            - {synchronize: {src: tree/, dest: "{{ playbook_dir }}/pushed", delete: true}, register: first}
            - {synchronize: {src: tree/, dest: "{{ playbook_dir }}/pushed", delete: true}, register: second}
            - synchronize: {mode: pull, src: "{{ playbook_dir }}/pushed/", dest: "{{ playbook_dir }}/pulled"}
            - synchronize: {mode: pull, src: "{{ playbook_dir }}/none/", dest: "{{ playbook_dir }}/pulled"}
              register: missing
              ignore_errors: true
            - assert: {that: [first is changed, second is not changed, missing.rc == 23, "'No such file' in missing.msg"]}
            """, "module_defaults: {synchronize: {disrupts: none}}\n");

        rappel(0, "run", "-y");

        assertThat(directory.resolve("pulled/a b")).hasContent("one");
        assertThat(directory.resolve("pushed/stale")).doesNotExist();
    }

    /** Counts the lines that the lookups have appended to the file {@code calls}. */
    private Map<String, Long> calls() throws Exception {
        return Files.readAllLines(directory.resolve("calls")).stream()
                .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
    }

    private void write(String name, String text) throws Exception {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void play(String tasks) throws Exception {
        play(tasks, "");
    }

    private void play(String tasks, String keywords) throws Exception {
        write(
                "site.yml",
                "- hosts: all\n  gather_facts: false\n  roles: [own]\n  tasks:\n" + tasks.indent(4)
                        + keywords.indent(2));
    }

    private String rappel(int status, String command, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(command, "--ansible", "site.yml", "-i", "hosts.ini"));
        arguments.addAll(List.of(options));
        return execute(status, arguments.toArray(String[]::new));
    }

    private String execute(int status, String... arguments) throws Exception {
        LocalCommand command = LocalCommand.of(Launcher.commandLineLockingItsHome(arguments))
                .in(directory)
                .with("RAPPEL_ANSIBLE_PATH", "")
                .with("PATH", AnsibleCore.install().bin() + File.pathSeparator + System.getenv("PATH"))
                .with("HOME", directory.toString())
                .with("ANSIBLE_HOME", directory.resolve("ansible-home").toString())
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .within(Duration.ofMinutes(4));
        LocalCommand.Result result = command.run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
