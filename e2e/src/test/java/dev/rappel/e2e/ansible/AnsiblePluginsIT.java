package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.lab.process.LocalCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jinja plugins that a real ansible-core evaluates, on a local connection. */
@Tag("slow")
@Tag("modules")
final class AnsiblePluginsIT {
    private static final int INVALID = 65;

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
                .contains("a value of type datetime", "did not finish within 1s", "rappel_plugin_timeout");
    }

    @Test
    void an_exception_has_the_position_of_the_call() throws Exception {
        play("""
            - debug: {msg: "{{ 'seven' | as_number }}"}
            """);

        assertThat(rappel(INVALID, "check")).contains("site.yml:5:", "the filter `as_number` failed", "seven");
        assertThat(rappel(INVALID, "check", "--no-ansible-core")).contains("is not supported", "--no-ansible-core");
    }

    private void write(String name, String text) throws Exception {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void play(String tasks) throws Exception {
        write("site.yml", "- hosts: all\n  gather_facts: false\n  roles: [own]\n  tasks:\n" + tasks.indent(4));
    }

    private String rappel(int status, String command, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(command, "--ansible", "site.yml", "-i", "hosts.ini"));
        arguments.addAll(List.of(options));
        return execute(status, arguments.toArray(String[]::new));
    }

    private String execute(int status, String... arguments) throws Exception {
        LocalCommand.Result result = LocalCommand.of(Launcher.commandLine(arguments))
                .in(directory)
                .with("PATH", AnsibleCore.install().bin() + File.pathSeparator + System.getenv("PATH"))
                .with("ANSIBLE_HOME", directory.resolve("ansible-home").toString())
                .with("RAPPEL_STATE", directory.resolve("state").toString())
                .within(Duration.ofMinutes(4))
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
