package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import dev.rappel.cli.RappelProcess;
import dev.rappel.engine.platform.LocalCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InventoryCommandTest {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private String hosts = "";

    @BeforeEach
    void write() throws IOException {
        Path file = directory.resolve("hosts.ini");
        Files.writeString(file, "[web]\nw1 port=80\nw2\n[db]\nd1 ansible_password=hunter2\n");
        hosts = file.toString();
    }

    @Test
    void a_pattern_lists_one_host_a_line() {
        assertThat(run("inventory", "-i", hosts, "--list-hosts", "db:web", "-l", "!w1"))
                .isZero();
        assertThat(out.toString()).isEqualTo("d1\nw2\n");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void a_graph_shows_groups_and_hosts() {
        assertThat(run("inventory", "-i", hosts, "--graph", "web", "--vars")).isZero();
        assertThat(out.toString()).isEqualTo("@web:\n  |--w1\n  |  |--{port = 80}\n  |--w2\n");
    }

    @Test
    void a_host_is_shown_with_its_variables_and_secrets_masked() {
        assertThat(run("inventory", "-i", hosts, "--host", "d1")).isZero();
        assertThat(out.toString()).isEqualTo("{\n    \"ansible_password\": \"••••••\"\n}\n");
    }

    @Test
    void a_list_keeps_only_what_the_limit_says() {
        assertThat(run("inventory", "-i", hosts, "--list", "-l", "w1")).isZero();
        assertThat(out.toString()).contains("\"w1\"").doesNotContain("w2").doesNotContain("hunter");
    }

    @Test
    void a_wrong_inventory_gives_diagnostics_and_nothing_else() throws IOException {
        Files.writeString(Path.of(hosts), "[web]\nw[5:1] ansible_password=hunter2\n");
        assertThat(run("inventory", "-i", hosts, "--list")).isEqualTo(65);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .contains("error[R0208]")
                .contains("hosts.ini:2:2")
                .doesNotContain("hunter2");
    }

    @Test
    void an_unknown_name_that_leaves_nothing_is_an_error() {
        assertThat(run("inventory", "-i", hosts, "--list-hosts", "wbe")).isEqualTo(65);
        assertThat(err.toString()).contains("error[R0234]").contains("did you mean `web`?");
    }

    @Test
    void an_unknown_host_is_an_error_with_a_suggestion() {
        assertThat(run("inventory", "-i", hosts, "--host", "w11")).isEqualTo(65);
        assertThat(err.toString()).contains("unknown host `w11`").contains("did you mean `w1`");
    }

    @Test
    void a_missing_inventory_is_an_error() {
        String missing = directory.resolve("host.ini").toString();
        assertThat(run("inventory", "-i", missing, "--list")).isEqualTo(65);
        assertThat(err.toString()).contains("error[R0201]").contains("hosts.ini`?");
    }

    @Test
    void a_limit_may_come_from_a_file() throws IOException {
        Path limit = Files.writeString(directory.resolve("limit"), "# these\nw2\n");
        assertThat(run("inventory", "-i", hosts, "--list-hosts", "all", "-l", "@" + limit))
                .isZero();
        assertThat(out.toString()).isEqualTo("w2\n");
        assertThat(run("inventory", "-i", hosts, "--list-hosts", "all", "-l", "@"))
                .isEqualTo(65);
        assertThat(err.toString()).contains("error[R0236]: `@` is not a valid file name");
    }

    @Test
    void the_playbook_directory_must_exist() {
        String missing = directory.resolve("nowhere").toString();
        assertThat(run("inventory", "-i", hosts, "--list", "--playbook-dir", missing))
                .isEqualTo(64);
    }

    @Test
    @Tag("shell")
    void without_a_locale_non_ascii_paths_get_a_clear_error() throws Exception {
        for (String[] words : new String[][] {
            {"inventory", "-i", "h\u00f6,", "--list"},
            {"inventory", "-i", hosts, "--list", "-l", "@h\u00f6"},
            {"check", "h\u00f6.yml"},
            {"check", hosts, "-e", "@h\u00f6.yml"}
        }) {
            // The shell gives the bytes; this JVM may have a locale of its own.
            LocalCommand.Result result = LocalCommand.of(RappelProcess.commandLine(words))
                    .with("LC_ALL", "C")
                    .within(Duration.ofMinutes(2))
                    .run();
            assertThat(result.status()).as(result.err()).isIn(64, 65);
            assertThat(result.err()).doesNotContain("internal error").doesNotContain("\tat ");
        }
    }

    @Test
    void an_output_option_is_required() {
        assertThat(run("inventory", "-i", hosts)).isEqualTo(64);
        assertThat(run("inventory", "--list")).isEqualTo(64);
        assertThat(run("inventory", "-i", hosts, "--list", "--vars")).isEqualTo(64);
    }

    private int run(String... args) {
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(args);
    }
}
