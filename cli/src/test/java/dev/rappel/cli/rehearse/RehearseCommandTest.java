package dev.rappel.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.rappel.cli.Main;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.text.Failure;
import dev.rappel.rehearsal.Bundle;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RehearseCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -i a,                       | no playbook was given
        etcd-defrag -i a, --rate 0  | --rate must be at least 1
        --capture b --keep          | cannot be combined
        site.yml --from b -i a,     | cannot be combined
        --capture pom.xml -i a,     | which is not a bundle
        --capture b                 | no inventory was given
        """)
    void contradictory_options_are_rejected(String arguments, String message) {
        String[] words = ("rehearse " + arguments).split(" ");
        StringWriter err = new StringWriter();

        int code = Main.commandLine(words).setErr(new PrintWriter(err)).execute(words);

        assertThat(err.toString()).contains(message);
        assertThat(code).isEqualTo(64);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 600, 1500})
    void a_truncated_bundle_is_invalid_input_and_a_capture_may_replace_it(int size, @TempDir Path directory)
            throws Exception {
        Path bundle = directory.resolve("prod.bundle");
        byte[] content = Arrays.copyOf("rappel-bundle-version".getBytes(StandardCharsets.US_ASCII), 2048);
        content[512] = '1';
        Files.write(bundle, Arrays.copyOf(content, size));

        Failure failure = assertThrows(Failure.class, () -> Bundle.open(bundle));

        assertThat(ExitCode.of(failure.kind()).number()).isEqualTo(65);
        String advice = failure.help().substring(failure.help().indexOf("rehearse "));
        String[] words = advice.replace("INVENTORY", "not-a-member,").split(" ");
        StringWriter err = new StringWriter();
        var _ = Main.commandLine(words).setErr(new PrintWriter(err)).execute(words);
        assertThat(err.toString()).contains("etcd").doesNotContain("would replace");
    }
}
