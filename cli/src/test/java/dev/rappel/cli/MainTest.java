package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void a_missing_command_is_a_usage_error_with_help() {
        assertThat(run()).isEqualTo(64);
        assertThat(err.toString()).isEqualTo("rappel: missing command\n  help: rappel --help\n");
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

    @Test
    void ansible_playbook_options_get_a_hint() {
        assertThat(run("run", "--check", "p.yml")).isEqualTo(64);
        assertThat(err.toString()).isEqualTo("""
            rappel: Unknown option: '--check'
              help: `rappel plan` shows what a run would do
            """);
        assertThat(run("roll.yml", "-i", "hosts.yml")).isEqualTo(64);
        assertThat(err.toString()).endsWith("specify a command: `rappel plan roll.yml`\n");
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

    private int run(String... args) {
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(args);
    }
}
