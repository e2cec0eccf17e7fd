package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.engine.registry.LoadedGuardFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** How {@code rappel_guards} is read and checked, in both languages. */
final class GuardVariableTest {
    static final String GUARD = """
        service: ledger
        process: '^/usr/bin/ledgerd$'
        variables:
          ledger_port: {default: 7400}
          ledger_key: {secret: true}
        probe: 'ledgerctl status'
        keys:
          answer: {role: text}
        healthy: m.role != ''
        spare:
          one member remains: size(rest) > 0
        """;

    private static final String TASK = "tasks: [{debug: {msg: hello}}]";

    private final Path directory;
    private String output = "";

    GuardVariableTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        write("inventory/hosts.ini", "[db]\ndb1\ndb2\n");
        write("ledger.yml", GUARD);
    }

    private Path write(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String inventory() {
        return directory.resolve("inventory/hosts.ini").toString();
    }

    private Path playbook(String keywords) throws IOException {
        return write("site.yml", "- {hosts: db, " + keywords + "}\n");
    }

    private int check(String keywords, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(playbook(keywords).toString(), "-i", inventory()));
        arguments.addAll(List.of(options));
        arguments.remove("");
        return check(arguments);
    }

    private int check(List<String> arguments) {
        StringWriter text = new StringWriter();
        CommandLine line = Main.commandLine().setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
        List<String> all = new ArrayList<>(arguments);
        all.addFirst("check");
        int code = line.execute(all.toArray(String[]::new));
        output = text.toString();
        return code;
    }

    private List<String> enabledFiles(String keywords, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-i", inventory()));
        arguments.addAll(List.of(options));
        LoadedPlaybooks loaded = LoadedPlaybooks.of(
                List.of(playbook(keywords)),
                CommandLine.populateCommand(new PlaybookOptions(), arguments.toArray(String[]::new)));
        assertThat(loaded.problems().sorted()).isEmpty();
        return loaded.plays().getFirst().guards().files().stream()
                .map(LoadedGuardFile::name)
                .map(name -> directory.relativize(Path.of(name)).toString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"inventory/group_vars/own.yaml", "own.yaml", "inventory/own.yaml"})
    void a_path_is_relative_to_its_definition_the_playbook_or_the_inventory(String path) throws Exception {
        write("inventory/group_vars/db.yml", "rappel_guards: [own.yaml]\n");
        write("inventory/own.yaml", GUARD);
        write(path, GUARD);

        assertThat(enabledFiles(TASK)).containsExactly(path);
    }

    @Test
    void an_ansible_play_may_compute_the_list() throws Exception {
        String vars = "vars: {rappel_guards: \"{{ ['ledger.yml'] if 'db' in group_names else [] }}\"}, ";

        assertThat(enabledFiles(vars + TASK, "--ansible")).containsExactly("ledger.yml");
        assertThat(enabledFiles(vars + TASK, "--ansible", "-e", "rappel_guards="))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [nothing]                      | R0720 | no bundled guard is named `nothing`
        [guards/ledger.yml]            | R0720 | `guards/ledger.yml` does not exist
        {ledger: true}                 | R0721 | must be a list
        "[ledger.yml]"                 | R0721 | must be a list
        [ledger.yml, copy.yml]         | R0722 | service name `ledger`
        [shadow.yml]                   | R0722 | always enabled
        [broken.yml]                   | R0    | broken.yml:9:
        "{{ undefined_name }}"         | R0    | undefined_name
        """)
    void a_bad_value_is_an_error(String value, String code, String message) throws IOException {
        write("copy.yml", GUARD);
        write("shadow.yml", GUARD.replace("service: ledger", "service: patroni"));
        write("broken.yml", GUARD.replace("m.role", "m.rank"));
        for (String language : List.of("", "--ansible")) {
            assertThat(check("vars: {rappel_guards: " + value + "}, " + TASK, language))
                    .as(output)
                    .isEqualTo(65);
            assertThat(output).contains(message, "1 error");
            assertThat(output).contains("error[" + code);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''        | tasks: [{set_fact: {rappel_guards: [ledger.yml]}}]
        ''        | tasks: [{debug: {msg: x}, vars: {rappel_guards: [ledger.yml]}}]
        ''        | tasks: [{command: ls, register: rappel_guards}]
        ''        | vars: {rappel_guards: "{{ late }}"}, tasks: [{set_fact: {late: ledger.yml}}]
        ''        | roles: [db]
        --ansible | tasks: [{set_fact: {rappel_guards: [ledger.yml]}}]
        --ansible | tasks: [{block: [{debug: {msg: x}}], vars: {rappel_guards: [ledger.yml]}}]
        --ansible | tasks: [{include_vars: roles/db/defaults/main.yml}]
        --ansible | tasks: [{include_role: {name: db}}]
        --ansible | vars: {rappel_guards: "{{ late if late is defined else [] }}"}, tasks: [{set_fact: {late: ledger.yml}}]
        --ansible | vars: {rappel_guards: "{{ ansible_os_family }}.yml"}, tasks: []
        --ansible | roles: [db]
        """)
    void a_value_that_a_plan_could_miss_is_refused(String language, String keywords) throws IOException {
        write("roles/db/defaults/main.yml", "rappel_guards: [ledger.yml]\n");
        write("roles/db/tasks/main.yml", "- debug: {msg: hello}\n");

        assertThat(check(keywords, language)).as(output).isEqualTo(65);
        assertThat(output).contains("error[R0723]");
    }

    @Test
    void an_inventory_or_a_playbook_is_checked_by_itself() throws IOException {
        write("inventory/group_vars/db.yml", "rappel_guards: [nothing]\n");
        assertThat(check(List.of(inventory()))).isEqualTo(65);
        assertThat(output).contains("error[R0720]", "db.yml:1:1");

        assertThat(check(List.of(
                        playbook("vars: {rappel_guards: [nothing]}, " + TASK).toString())))
                .isEqualTo(65);
        assertThat(output).contains("error[R0720]");
    }

    @Test
    void the_variables_of_an_enabled_guard_are_used() throws IOException {
        String play = "vars: {ledger_ports: 1}, " + TASK;

        assertThat(check(play, "-e", "ledger_port=1")).isZero();
        assertThat(output).contains("unused variable `ledger_port`");
        assertThat(check(play, "-e", "ledger_port=1 rappel_guards=ledger.yml")).isZero();
        assertThat(output).doesNotContain("unused");
        assertThat(check(TASK, "-e", "rappel_guard=ledger.yml")).isZero();
        assertThat(output).contains("did you mean `rappel_guards`");
    }
}
