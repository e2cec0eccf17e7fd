package dev.rappel.modules.file.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lineinfile} and {@code blockinfile} on a real file system, and their rollback. */
@Tag("shell")
class EditsHereTest {
    @TempDir
    Path directory;

    @TempDir
    Path notes;

    private final EditModule<LineinfileArguments> lineinfile = new EditModule<>(EditModule.LINEINFILE);
    private final EditModule<BlockinfileArguments> blockinfile = new EditModule<>(EditModule.BLOCKINFILE);
    private LocalHost host;

    @BeforeEach
    void host() {
        host = new LocalHost(notes);
    }

    private ModuleCall<LineinfileArguments> line(String yaml, String... secret) {
        return Arguments.call(LineinfileArguments.class, "{path: " + directory + "/f, " + yaml + "}", secret);
    }

    @Test
    void an_edited_file_keeps_its_rights_and_comes_back() throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "a\nb\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        var line = Rounds.run(host, lineinfile, line("line: ü, insertafter: a"));
        var block = Rounds.run(
                host,
                blockinfile,
                Arguments.call(BlockinfileArguments.class, "{path: " + file + ", block: x, marker: '# {mark}'}"));
        assertThat(file).hasContent("a\nü\nb\n# BEGIN\nx\n# END\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThat(line.acts().getFirst().difference())
                .contains(new Act.Difference(new Value.Text("a\nb\n"), new Value.Text("a\nü\nb\n")));
        Rounds.undo(host, block.undo());
        Rounds.undo(host, line.undo());
        assertThat(file).hasContent("a\nb\n");
        assertThat(directory.toFile().list()).containsExactly("f");
    }

    @Test
    void a_link_stays_and_the_file_behind_it_changes() throws Exception {
        Path real = Files.createDirectories(directory.resolve("real")).resolve("file");
        Files.writeString(real, "a\n");
        Path link = Files.createSymbolicLink(directory.resolve("f"), Path.of("real/file"));
        var round = Rounds.run(host, lineinfile, line("line: b"));
        assertThat(Files.isSymbolicLink(link)).isTrue();
        assertThat(real).hasContent("a\nb\n");
        assertThat(round.acts().getFirst().subject())
                .isEqualTo(real.toRealPath().toString());
        Rounds.undo(host, round.undo());
        assertThat(real).hasContent("a\n");
        Files.delete(real);
        assertThat(Rounds.diff(host, lineinfile, line("line: b, create: true")))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).endsWith("is a link to real/file"));
    }

    @Test
    void a_new_file_is_made_only_where_the_task_says_so() throws Exception {
        assertThat(Rounds.diff(host, lineinfile, line("line: b"))).isInstanceOf(Change.Blocked.class);
        assertThat(Rounds.diff(host, lineinfile, line("line: b, state: absent")))
                .isInstanceOf(Change.None.class);
        var round = Rounds.run(host, lineinfile, line("line: b, create: true, mode: '0600'"));
        assertThat(directory.resolve("f")).hasContent("b\n");
        Rounds.undo(host, round.undo());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_text_that_its_check_refuses_never_takes_its_place() throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "good\n");
        assertThatThrownBy(() ->
                        Rounds.run(host, lineinfile, line("line: bad, regexp: good, validate: 'grep -q good %s'")))
                .hasMessageContaining("rejected the new file");
        assertThat(file).hasContent("good\n");
    }

    @Test
    void what_would_change_again_in_each_run_is_refused() throws Exception {
        Files.writeString(directory.resolve("f"), "k=1\nk=2\n");
        for (String yaml : List.of("line: j=3, regexp: ^k", "line: '\\1x', regexp: '^(.*)$', backrefs: true")) {
            assertThat(Rounds.diff(host, lineinfile, line(yaml)))
                    .isInstanceOfSatisfying(
                            Change.Blocked.class, b -> assertThat(b.why()).startsWith("the edit is not idempotent"));
        }
    }

    @Test
    void a_secret_line_hides_the_whole_difference() throws Exception {
        Files.writeString(directory.resolve("f"), "a\n");
        assertThat(Rounds.diff(host, lineinfile, line("line: password=hunter2", "line"))
                        .toString())
                .contains("content, secret")
                .doesNotContain("hunter2");
    }
}
