package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.registry.Modules;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The words that shells offer; the last one given is the one at the cursor. */
final class CompletionCandidatesCommandTest {
    @TempDir
    private Path directory;

    private static List<String> offered(String... words) {
        List<String> all = new ArrayList<>(List.of(CompletionCandidatesCommand.NAME, "--"));
        all.addAll(List.of(words));
        StringWriter out = new StringWriter();
        int code = Main.commandLine().setOut(new PrintWriter(out, true)).execute(all.toArray(String[]::new));
        assertThat(code).isZero();
        return out.toString().lines().toList();
    }

    @Test
    void commands_and_options_are_offered_but_not_this_one() {
        assertThat(offered("")).contains("run", "lab").doesNotContain(CompletionCandidatesCommand.NAME);
        assertThat(offered("pl")).containsExactlyInAnyOrder("plan", "playbooks");
        assertThat(offered("lab", "")).contains("up", "down").doesNotContain("run");
        assertThat(offered("run", "--fo")).containsExactly("--forks");
        assertThat(offered("help", "ru")).containsExactly("run");
    }

    @Test
    void hosts_groups_and_modules_are_offered_where_they_fit() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "[web]\nh1\nh2\n[db]\nd1\n");
        assertThat(offered("run", "p.yml", "-i", hosts.toString(), "-l", "")).contains("web", "db", "h1", "h2", "d1");
        assertThat(offered("inventory", "-i", hosts.toString(), "--host", "h")).containsExactlyInAnyOrder("h1", "h2");
        assertThat(offered("modules", "etcd.h")).contains("etcd.health");
    }

    @Test
    void a_pattern_and_an_option_with_its_value_are_continued() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts.ini"), "[web]\nh1\n[db]\nd1\n");
        String inventory = "--inventory=" + hosts;
        assertThat(offered("run", "p.yml", inventory, "-l", "web,!d")).containsExactly("web,!db", "web,!d1");
        assertThat(offered("run", "p.yml", inventory, "--limit=h")).containsExactly("--limit=h1");
        assertThat(offered("run", "--inventory=x")).containsExactly(":");
        assertThat(offered("facts", "-i", "'" + hosts + "'", "h")).containsExactly("h1");
    }

    @Test
    void each_argument_has_its_own_candidates() {
        assertThat(offered("lab", "fault", "etcd1", "cut-p")).contains("cut-peers", "cut-ports");
        assertThat(offered("lab", "up", "--disks", "")).containsExactly("ext4", "xfs");
        assertThat(offered("run", "--forks", "")).isEmpty();
        assertThat(offered("guards", ""))
                .containsAll(Modules.installed().guardFiles().bundledNames())
                .contains(":");
    }

    @Test
    void files_are_left_to_the_shell() {
        assertThat(offered("run", "-i", "x")).containsExactly(":");
        assertThat(offered("run", "-i", "missing.ini", "-l", "x")).isEmpty();
    }
}
