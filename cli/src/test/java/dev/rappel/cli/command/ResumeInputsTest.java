package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code resume} takes from the first run, and what the operator can tell it. */
@Tag("full")
final class ResumeInputsTest {
    /** How a run is given each option that names a file. Its files show in the result, or in the recorded request. */
    private static final Map<String, String> OPTIONS = Map.of(
            "--inventory", "-i hosts.ini",
            "--extra-vars", "-e @vars.yml",
            "--limit", "-l @limit",
            "--private-key", "--private-key key",
            "--vault-password-file", "--vault-password-file word",
            "--vault-id", "--vault-id label@word",
            "--ansible-config", "",
            "--metrics", "--metrics run.prom",
            "--chdir", "");

    private static final String PLAY = """
        - hosts: all
          strategy: {serial: 1, before: "{{hook}}"}
          tasks:
            - copy: {dest: "ROOT/{{inventory_hostname}}.copy", src: "{{source}}"}
            - copy: {dest: "ROOT/{{inventory_hostname}}.text", content: "SITE {{of_inventory}} {{of_file}}"}
        """;

    @TempDir
    private Path root;

    @AfterEach
    void leave() {
        LocalPaths.enter(LocalPaths.ofProcess());
    }

    private void write(String site, String file, String text) throws IOException {
        Files.createDirectories(root.resolve(site));
        Files.writeString(
                root.resolve(site).resolve(file),
                text.replace("ROOT", root.toString()).replace("SITE", site));
    }

    private Outcome rappel(String site, String line) throws InterruptedException {
        LocalPaths.enter(root.resolve(site));
        return LocalRuns.rappel(root, line.strip().split(" +", -1));
    }

    @Test
    void every_option_that_names_a_file_has_a_row() {
        assertThat(
                        Objects.requireNonNull(
                                        Main.commandLine("run").getSubcommands().get("run"))
                                .getCommandSpec()
                                .options()
                                .stream()
                                .filter(option -> option.paramLabel().matches(".*(FILE|DIR|INVENTORY|PATH|SOURCE).*")
                                        || String.join(" ", option.description())
                                                .contains("@FILE"))
                                .map(option -> option.names()[option.names()[0].startsWith("--") ? 0 : 1]))
                .containsExactlyInAnyOrderElementsOf(OPTIONS.keySet());
    }

    @Test
    void a_paused_run_reads_its_own_files_in_a_directory_with_others_of_the_same_names() throws Exception {
        for (String site : List.of("staging", "production")) {
            write(site, "play.yml", PLAY);
            write(
                    site,
                    "hosts.ini",
                    "[all]\none\ntwo\nthree\n[all:vars]\nansible_connection=local\nof_inventory=SITE\n");
            write(site, "vars.yml", "of_file: SITE\n");
            write(site, "limit", site.equals("staging") ? "one\ntwo\n" : "three\n");
            write(site, "hook.yml", "- debug: {msg: hook of SITE}\n");
            write(site, "app.conf", "SITE");
            write(site, "word", "word of SITE");
            write(site, "key", "");
        }
        rappel(
                        "staging",
                        "run play.yml -y --stop-after 1 -e hook=hook.yml -e source=app.conf "
                                + String.join(" ", OPTIONS.values()))
                .expect(11);
        Files.writeString(root.resolve("production/hook.yml"), "not a list of tasks");

        rappel("production", "resume -y").expect(0);

        assertThat(root.resolve("two.copy")).hasContent("staging");
        assertThat(root.resolve("two.text")).hasContent("staging staging staging");
        assertThat(root.resolve("three.text")).doesNotExist();
        assertThat(root.resolve("production/run.prom")).doesNotExist();
        try (Stream<Path> files = Files.walk(root.resolve(".local/state/rappel/runs"))) {
            assertThat(files.filter(file -> file.endsWith("journal.jsonl")))
                    .hasSize(2)
                    .allSatisfy(journal -> assertThat(journal)
                            .content()
                            .contains("staging/key", "staging/word")
                            .doesNotContain("production/"));
        }
    }

    private void failAfter(String command) throws Exception {
        write("site", "hosts.ini", "one ansible_connection=local\n");
        write("site", "play.yml", """
            - hosts: all
              tasks:
                - copy: {dest: ROOT/staged, content: release}
                - {name: Enable, shell: "COMMAND", register: enabled}
                - {name: Check, wait_for: {path: ROOT/ready, timeout: 1}}
                - copy: {dest: ROOT/result, content: "{{enabled.changed}}"}
            """.replace("COMMAND", command));
        assertThat(rappel("site", "run play.yml -i hosts.ini -y").code()).isIn(8, 9);
        write("", "ready", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo >>ROOT/ran", "echo >>ROOT/ran; false"})
    void a_command_that_is_declared_done_does_not_run_again(String command) throws Exception {
        failAfter(command);

        Outcome preview = rappel("site", "resume --check -y").expect(0);
        assertThat(preview.text()).contains("runs again", "Dry run");
        assertThat(root.resolve("staged")).doesNotExist();
        Matcher option = Pattern.compile("resume with (--done \\w+)").matcher(preview.text());
        assertThat(option.find()).isTrue();
        assertThat(rappel("site", "resume -y --done Enabel").expect(64).text()).contains("Enable");

        assertThat(rappel("site", "resume -y " + option.group(1)).expect(0).text())
                .contains("because of --done");

        assertThat(root.resolve("ran")).hasContent("\n");
        assertThat(root.resolve("staged")).hasContent("release");
        assertThat(root.resolve("result")).hasContent("true");
        assertThat(rappel("site", "status -v").text())
                .contains("started ", "resumed ")
                .doesNotContain("other runs");
    }

    @Test
    void a_later_argument_withdraws_a_variable() throws Exception {
        write("site", "hosts.ini", "one ansible_connection=local colour=inventory\n");
        write("site", "vars.yml", "colour: file\n");
        write("site", "play.yml", "- hosts: all\n  tasks:\n    - copy: {dest: ROOT/result, content: '{{colour}}'}\n");

        rappel("site", "run play.yml -i hosts.ini -y -e @vars.yml -e !colour").expect(0);

        assertThat(root.resolve("result")).hasContent("inventory");
    }
}
