package dev.rappel.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RehearseCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -i a,                       | no playbook was given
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
}
