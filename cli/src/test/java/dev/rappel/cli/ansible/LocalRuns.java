package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs commands in this process, on the local hosts of the corpus. */
public final class LocalRuns {
    static final Path CORPUS = Path.of("src/test/resources/ansible").toAbsolutePath();

    private LocalRuns() {}

    public record Outcome(int code, String out, String err) {
        public String text() {
            return out + err;
        }

        /** Checks the exit code. A failure shows the output, or the last of its JSON events. */
        public Outcome expect(int expected) {
            assertThat(code)
                    .as(() -> out.replaceAll("(?m)^\\{.*\\n(?=\\{)", "") + err)
                    .isEqualTo(expected);
            return this;
        }
    }

    /** Passes a playbook to a command, with the inventory of the corpus. */
    static Outcome playbook(Path home, String command, Path playbook, String... options) throws InterruptedException {
        List<String> arguments = List.of(
                command,
                playbook.toString(),
                "--ansible",
                "-i",
                CORPUS.resolve("inventory").toString());
        return rappel(
                home, Stream.concat(arguments.stream(), Stream.of(options)).toArray(String[]::new));
    }

    /**
     * Runs a command.
     *
     * @param home the directory under which journals are stored, and which the run locks instead of this machine
     */
    public static Outcome rappel(Path home, String... arguments) throws InterruptedException {
        String realHome = System.setProperty("user.home", home.toString());
        try {
            return execute(arguments);
        } finally {
            System.setProperty("user.home", realHome);
        }
    }

    private static Outcome execute(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.commandLine(arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new Outcome(code, out.toString(), err.toString());
    }
}
