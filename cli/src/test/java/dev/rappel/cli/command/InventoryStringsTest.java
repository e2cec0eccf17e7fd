package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A string takes the type of the play's default, wherever it comes from. */
@Tag("full")
final class InventoryStringsTest {
    @ParameterizedTest
    @CsvSource({"true, taken", "false, left out", "yes, taken"})
    void a_word_in_an_ini_file_is_a_boolean(String word, String expected, @TempDir Path home) throws Exception {
        Path hosts = Files.writeString(
                home.resolve("hosts.ini"), "one ansible_connection=local\n[all:vars]\nsnapshot=" + word + "\n");
        Path site = Files.writeString(home.resolve("site.yml"), """
            - hosts: all
              defaults: {snapshot: true}
              tasks:
                - {when: snapshot, debug: {msg: it is taken}}
                - {when: '!snapshot', debug: {msg: it is left out}}
            """);

        String out = LocalRuns.rappel(home, "run", "-y", site.toString(), "-i", hosts.toString())
                .expect(0)
                .out();

        assertThat(out.lines().filter(line -> line.contains("it is ")))
                .isNotEmpty()
                .allMatch(line -> line.contains(expected));
    }
}
