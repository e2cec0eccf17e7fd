package dev.rappel.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code slurp} on a real file system. */
@Tag("shell")
class SlurpHereTest {
    @TempDir
    Path directory;

    private static Value.MapValue slurp(Path file) throws Exception {
        return Rounds.observe(
                new LocalHost(), new SlurpModule(), Arguments.call(SlurpArguments.class, "{src: " + file + "}"));
    }

    @Test
    void returns_the_content_as_a_secret() throws Exception {
        byte[] content = new byte[200];
        content[7] = -1;
        assertThat(slurp(Files.write(directory.resolve("a b"), content)).fields())
                .containsEntry(
                        "content",
                        new Value.Secret(new Value.Text(Base64.getEncoder().encodeToString(content))));
    }

    @Test
    void fails_unless_it_read_the_whole_file() throws Exception {
        assertThatThrownBy(() -> slurp(directory)).hasMessageContaining("cannot read");
        assertThatThrownBy(() -> slurp(directory.resolve("missing"))).hasMessageContaining("cannot read");
        Path large = Files.write(directory.resolve("large"), new byte[(8 << 20) + 1]);
        assertThatThrownBy(() -> slurp(large)).hasMessageContaining("larger than");
    }
}
