package dev.rappel.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class WaitLineTest {
    @Test
    void without_a_terminal_a_long_wait_is_logged_to_standard_error() throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        KnownSecrets secrets = new KnownSecrets();
        secrets.add("hunter2-secret");
        CommandOutput output = new CommandOutput(new PrintWriter(out), new PrintWriter(err), false, secrets);

        try (WaitLine _ =
                new WaitLine(output, () -> "observing 1 host: Use hunter2-secret", false, Duration.ofMillis(1))) {
            while (err.toString().lines().count() < 2) {
                Thread.sleep(1);
            }
        }

        assertThat(err.toString().lines()).allMatch(line -> line.startsWith("rappel: still observing 1 host: Use "));
        assertThat(err.toString()).doesNotContain("hunter2", "\r");
        assertThat(out.toString()).isEmpty();
    }
}
