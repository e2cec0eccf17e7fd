package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The completion of bash, which splits words at other places than the shell does. */
@Tag("full")
final class CompletionScriptTest {
    private static final Path SCRIPT = Path.of("../dist/src/main/completions/rappel.bash");

    @TempDir
    private Path directory;

    /**
     * What bash puts behind the last sign at which it splits.
     *
     * @param pieces the line as bash gives it to completions
     */
    private List<String> offered(String line, String... pieces) throws Exception {
        String rappel =
                "rappel() { " + String.join(" ", RappelProcess.commandLine("\"$@\"")) + "; }\ncompopt() { :; }\n";
        String ask = """
            . "$1" && COMP_LINE=$2 && shift 2 && COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
            _rappel && printf '%s\\n' "${COMPREPLY[@]}"
            """;
        List<String> bash = new ArrayList<>(List.of("bash", "-c", rappel + ask, "-"));
        bash.addAll(List.of(SCRIPT.toRealPath().toString(), line));
        bash.addAll(List.of(pieces));
        return LocalCommand.of(bash).in(directory).expect().out().lines().toList();
    }

    @Test
    void words_are_put_together_and_the_last_piece_is_replaced() throws Exception {
        Files.writeString(directory.resolve("my.ini"), "[web]\nh1\nh2\n");
        assertThat(offered(
                        "rappel run x.yml --inventory=my.ini -l web:h",
                        "rappel",
                        "run",
                        "x.yml",
                        "--inventory",
                        "=",
                        "my.ini",
                        "-l",
                        "web",
                        ":",
                        "h"))
                .containsExactly("h1", "h2");
        assertThat(offered("rappel run -e @m", "rappel", "run", "-e", "@", "m")).containsExactly("@my.ini");
        assertThat(offered("rappel run -i ", "rappel", "run", "-i", "")).containsExactly("my.ini");
    }
}
