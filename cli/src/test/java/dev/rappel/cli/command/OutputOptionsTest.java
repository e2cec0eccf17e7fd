package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.RappelProcess;
import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.engine.plan.saved.PlanFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that name a file for output, given something other than a regular file. */
@Tag("full")
final class OutputOptionsTest {
    private static final String SECRET = "correct-horse-battery";

    @TempDir
    private Path directory;

    @BeforeEach
    void writePlaybook() throws IOException {
        Files.writeString(directory.resolve("site.yml"), """
                - hosts: localhost
                  tasks:
                    - copy: {dest: %s/conf, content: "{{ db_password }}"}
                """.formatted(directory));
        // Not /dev/stdout itself, which a regression would replace.
        Files.createSymbolicLink(directory.resolve("stdout"), Path.of("/proc/self/fd/1"));
    }

    /** Appends the standard output to the file {@code out}, and the standard error to {@code err}. */
    private void rappel(String arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(RappelProcess.commandLine(arguments.split(" ", -1)))
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("out").toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("err").toFile()));
        builder.environment().putAll(Map.of("RAPPEL_STATE", directory + "/state", "HOME", directory.toString()));
        assertThat(builder.start().waitFor())
                .as(Files.readString(directory.resolve("err")))
                .isZero();
    }

    @Test
    void standard_output_gets_only_the_plan_and_no_secret() throws Exception {
        rappel("plan site.yml --out stdout -e db_password=" + SECRET);

        assertThat(PlanFile.read(directory.resolve("out"))).isPresent();
        assertThat(Files.readString(directory.resolve("out"))).doesNotContain(SECRET, "Plan:");
        assertThat(Files.readString(directory.resolve("err")))
                .contains("Plan:", "secrets were not saved")
                .doesNotContain(SECRET, "rappel run");
        assertThat(directory).isDirectoryNotContaining("glob:**.secrets");

        rappel("run out --yes -e db_password=" + SECRET);
        assertThat(directory.resolve("conf")).hasContent(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--out site.yml", "--out hosts.ini", "--out link", "--each cluster --out hosts.ini"})
    void a_plan_never_overwrites_its_own_input(String options) throws Exception {
        String playbook = "[{hosts: all, tasks: [{command: /bin/true}]}]";
        String inventory = "one cluster=a ansible_connection=local";
        Files.writeString(directory.resolve("site.yml"), playbook);
        Files.writeString(directory.resolve("hosts.ini"), inventory);
        Files.createSymbolicLink(directory.resolve("link"), Path.of("site.yml"));
        String line = "plan @/site.yml -i @/hosts.ini " + options.replace("--out ", "--out @/");

        LocalRuns.rappel(directory, line.replace("@", directory.toString()).split(" ", -1))
                .expect(USAGE);

        assertThat(directory.resolve("site.yml")).hasContent(playbook);
        assertThat(directory.resolve("hosts.ini")).hasContent(inventory);
    }

    @Test
    void the_printed_command_runs_a_plan_with_a_space_in_its_name() throws Exception {
        String plan = directory + "/my plan.json";
        String out = LocalRuns.rappel(
                        directory, "plan", directory + "/site.yml", "-e", "db_password=" + SECRET, "--out", plan)
                .expect(0)
                .out();

        assertThat(out).contains("rappel run '" + plan + "'");
        LocalRuns.rappel(directory, "run", plan, "-y").expect(0);
    }

    @Test
    void a_plan_that_has_moved_with_its_playbook_runs_from_another_directory() throws Exception {
        rappel("plan site.yml --out plan.json -e db_password=" + SECRET);
        Path moved = Files.createDirectory(directory.resolve("moved"));
        for (String file : List.of("site.yml", "plan.json", "plan.json.secrets")) {
            Files.move(directory.resolve(file), moved.resolve(file));
        }

        rappel("run moved/plan.json --yes");

        assertThat(directory.resolve("conf")).hasContent(SECRET);
    }

    @Test
    void links_are_kept_and_a_redirected_log_is_not_truncated() throws Exception {
        Files.createDirectory(directory.resolve("plans"));
        Path plan = Files.createSymbolicLink(directory.resolve("latest"), Path.of("plans/1.json"));
        Path metrics = Files.createSymbolicLink(directory.resolve("a.prom"), Path.of("plans/a.prom"));

        rappel("plan site.yml --out latest -e db_password=" + SECRET);
        rappel("run latest --yes --metrics a.prom");
        rappel("report --out stdout");

        assertThat(List.of(plan, metrics)).allMatch(Files::isSymbolicLink);
        assertThat(directory.resolve("plans").toFile().list())
                .containsExactlyInAnyOrder("1.json", "1.json.secrets", "a.prom");
        assertThat(Files.readString(directory.resolve("out")))
                .contains("Saved.", "<html")
                .doesNotContain("report of");
    }
}
