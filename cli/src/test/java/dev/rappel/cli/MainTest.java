package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void a_missing_command_is_a_usage_error_with_help() {
        assertThat(run()).isEqualTo(64);
        assertThat(err.toString())
                .startsWith("rappel: missing command\n  help: rappel --help\n")
                .containsSubsequence("Commands:", "  exec ", "  plan ", "  run ")
                .doesNotContain("__complete");
        assertThat(errorOf("frobnicate")).containsSubsequence("unknown command `frobnicate`", "Commands:");
        assertThat(errorOf("lab")).containsSubsequence("missing lab command", "Commands:", "  up ");
    }

    @Test
    void an_unknown_option_is_a_usage_error() {
        assertThat(run("--verson")).isEqualTo(64);
        assertThat(err.toString()).contains("--verson").contains("--version").contains("help: rappel --help");
    }

    @Test
    void a_misspelled_command_gets_its_near_miss() {
        for (String line : List.of("paln site.yml -i hosts", "help paln")) {
            err.getBuffer().setLength(0);
            assertThat(run(line.split(" ", -1))).isEqualTo(64);
            assertThat(err.toString()).isEqualTo("rappel: unknown command `paln`\n  help: did you mean `plan`?\n");
        }
        assertThat(run("lab", "stauts")).isEqualTo(64);
        assertThat(err.toString()).endsWith("unknown command `stauts`\n  help: did you mean `status`?\n");
        assertThat(run("status", "4GD", "7K3")).isEqualTo(64);
        assertThat(err.toString()).endsWith("unexpected argument `7K3`\n  help: rappel status --help\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        all -m ping                       | exec all -m ping
        -i hosts web -b -a uptime         | exec -i hosts web -b -a uptime
        run -mping                        |
        ansible all -m ping               | exec all -m ping
        -i hosts site.yml                 | run -i hosts site.yml
        --inventory=hosts -C site.yml     | run --inventory=hosts -C site.yml
        site.yml -i hosts -e @vars.yml    | run site.yml -i hosts -e @vars.yml
        ansible-playbook site.yml         | run site.yml
        apply change.json                 | run change.json
        -i hosts plan site.yml            | plan -i hosts site.yml
        web --list-hosts -i hosts         | inventory --list-hosts web -i hosts
        exce all -m ping                  |
        """)
    void a_line_without_a_command_gets_the_one_that_was_meant(String line, @Nullable String meant) {
        if (meant == null) {
            assertThat(errorOf(line)).doesNotContain("did you mean `rappel");
            return;
        }
        assertThat(errorOf(line))
                .endsWith("  help: did you mean `rappel " + meant + "`?\n")
                .hasLineCount(2);
        assertThat(Main.commandLine().parseArgs(meant.split(" ", -1)).hasSubcommand())
                .isTrue();
    }

    @Test
    void the_suggested_command_repeats_no_secret() {
        for (String line : List.of(
                "site.yml -e pin=hunter2",
                "-epin=hunter2 site.yml",
                "--extra-vars=pin=hunter2 site.yml",
                "all -m user -a password=hunter2")) {
            assertThat(errorOf(line)).contains("Fill in the masked values").doesNotContain("hunter2");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run p.yml --step                       | --confirm
        run p.yml --start-at-task=Restart      | rappel resume
        run p.yml --step --start-at-task First | --tags
        run p.yml -T30                         | ansible_timeout
        run p.yml --become-password-file f     | ansible_become_password
        run p.yml --flush-cache                | never cached
        run all -m ping                        | rappel exec
        plan p.yml --check                     | `rappel plan` changes nothing
        plan p.yml --list-tasks                | rappel run PLAYBOOK --list-tasks
        exec all -a id --check                 | without `--yes`
        exec all -a id -o                      | --json
        """)
    void an_option_of_ansible_gets_its_equivalent(String line, String hint) {
        assertThat(errorOf(line).lines().skip(1)).anyMatch(help -> help.contains(hint));
    }

    @Test
    void a_missing_argument_is_reported_like_other_errors() {
        assertThat(run("inventory", "-i", "h1,")).isEqualTo(64);
        assertThat(err.toString()).startsWith("rappel: Missing required argument");
    }

    @Test
    @Tag("shell")
    void facts_accepts_several_host_names() {
        assertThat(run("facts", "h1", "h9", "-i", "h1,")).isNotZero();
        assertThat(err.toString()).contains("h9").doesNotContain("Unmatched");
    }

    @Test
    void a_time_without_a_unit_is_refused_before_any_file_is_read() {
        assertThat(run("run", "none.yml", "--reconnect", "30")).isEqualTo(64);
        assertThat(err.toString()).contains("--reconnect takes a duration", "30s");
    }

    @Test
    void machines_are_told_too_why_nothing_was_done(@TempDir Path directory) throws Exception {
        Path playbook = directory.resolve("p.yml");
        Files.writeString(playbook, "- hosts: all\n  tasks:\n    - debug: {msg: x}\n");
        for (String command : List.of("plan", "run")) {
            out.getBuffer().setLength(0);
            assertThat(run(command, playbook.toString(), "--json")).isEqualTo(64);
            assertThat(out.toString())
                    .startsWith("{\"event\":\"failed\",\"failure\":{\"kind\":\"usage\"")
                    .hasLineCount(1);
        }
    }

    @Test
    void a_file_without_plays_is_not_run_as_if_all_were_done(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "[web]\nh1\n");
        Path values = Files.writeString(directory.resolve("values.yml"), "version: 1\n");
        for (String command : List.of("plan", "run")) {
            assertThat(run(command, hosts.toString(), "-i", hosts.toString())).isEqualTo(65);
            assertThat(run(command, values.toString(), "-i", hosts.toString())).isEqualTo(65);
        }
        assertThat(err.toString())
                .contains("is an inventory, not a playbook", "`-i " + hosts + "`")
                .contains("is a variable file, not a playbook", "`-e @" + values + "`");
    }

    @Test
    void help_goes_to_standard_output() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString()).startsWith("Usage: rappel");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void a_subcommand_prints_the_version_too() {
        assertThat(run("run", "--version")).isZero();
        assertThat(out.toString()).startsWith("rappel ");
    }

    @Test
    void help_is_a_command_too() {
        assertThat(run("help", "check")).isZero();
        assertThat(out.toString()).startsWith("Usage: rappel check");
    }

    private String errorOf(String line) {
        err.getBuffer().setLength(0);
        assertThat(run(line.split(" ", -1))).isEqualTo(64);
        return err.toString();
    }

    private int run(String... args) {
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(args);
    }
}
