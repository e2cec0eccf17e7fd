package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WrappedCommandTest {
    @Test
    void a_long_command_breaks_between_its_arguments_and_stays_one_command() {
        String command =
                "rappel run etcd-back-to-3.7 -i /srv/operations/inventories/production.yml -e 'reason=disk is full' --chdir /srv/operations";

        List<String> lines = new OutputSanitizer(
                        new TerminalCapabilities(false, StandardCharsets.UTF_8, 80, true), new KnownSecrets())
                .wrapIndented(0, "  roll back:  " + command);

        assertThat(lines)
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.length() <= 80)
                .anyMatch(line -> line.contains("'reason=disk is full'"));
        assertThat(String.join("\n", lines).replaceAll(" \\\\\n +", " ")).isEqualTo("  roll back:  " + command);
    }
}
