package dev.rappel.modules.file.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replace} on a real file system, and its agreement with Python's {@code re.sub}. */
@Tag("shell")
class ReplaceHereTest {
    @TempDir
    Path directory;

    @TempDir
    Path notes;

    private static String edit(String yaml, String text) {
        return Arguments.of(ReplaceArguments.class, "{path: /f, " + yaml + "}").edit(text);
    }

    @Test
    void shows_a_diff_and_rolls_back() throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "Port 1\nPort 2\n");
        LocalHost host = new LocalHost(notes);
        var round = Rounds.run(
                host,
                new EditModule<>(EditModule.REPLACE),
                Arguments.call(ReplaceArguments.class, "{path: " + file + ", regexp: ^Port, replace: '#Port'}"));
        assertThat(file).hasContent("#Port 1\n#Port 2\n");
        assertThat(round.acts().getFirst().difference()).isPresent();
        Rounds.undo(host, round.undo());
        assertThat(file).hasContent("Port 1\nPort 2\n");
    }

    @Test
    void refuses_a_missing_file_and_an_edit_that_never_converges() throws Exception {
        Path file = directory.resolve("f");
        var call = Arguments.call(ReplaceArguments.class, "{path: " + file + ", regexp: a, replace: aa}");
        assertThat(Rounds.diff(new LocalHost(notes), new EditModule<>(EditModule.REPLACE), call)
                        .toString())
                .contains("no such file");
        Files.writeString(file, "a");
        assertThat(Rounds.diff(new LocalHost(notes), new EditModule<>(EditModule.REPLACE), call)
                        .toString())
                .contains("not idempotent");
    }

    @Test
    void substitutes_like_python() {
        assertThat(edit("regexp: '^', replace: '#'", "a\nb\n")).isEqualTo("#a\n#b\n#");
        assertThat(edit("regexp: 'x*', replace: '-'", "abxd")).isEqualTo("-a-b--d-");
        assertThat(edit("regexp: '|a', replace: '-'", "a")).isEqualTo("---");
        assertThat(edit("regexp: '(?P<a_b>\\w+)', replace: '\\g<a_b>$\\1\\r\\101\\.'", "ü"))
                .isEqualTo("ü$ü\rA\\.");
    }

    @Test
    void edits_only_the_section() {
        assertThat(edit("regexp: x, after: A", "xAxBxBx")).isEqualTo("xABB");
        assertThat(edit("regexp: x, before: B", "xAxBxBx")).isEqualTo("ABBx");
        assertThat(edit("regexp: x, after: A, before: B", "xA\nxBxBx")).isEqualTo("xA\nBxBx");
        assertThat(edit("regexp: x, after: C", "xAx")).isEqualTo("xAx");
    }

    @Test
    void rejects_what_it_cannot_do_like_python() {
        assertThatThrownBy(() -> edit("regexp: a, replace: '\\d'", "")).hasMessageContaining("invalid escape");
        assertThatThrownBy(() -> edit("regexp: a, replace: '\\2'", "")).hasMessageContaining("not defined");
        assertThatThrownBy(() -> edit("regexp: '(?x)a'", "")).hasMessageContaining("not supported");
    }
}
