package dev.rappel.engine.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LocalPathsTest {
    @Tag("shell")
    @ParameterizedTest
    @ValueSource(strings = {"~", "~/a", "~root", "~root/a", "~no-such-user/a", "a/~", "./~", "/a"})
    void a_tilde_is_expanded_as_by_the_shell(String written) throws Exception {
        String expanded = LocalCommand.of(List.of("sh", "-c", "printf %s " + written))
                .with("HOME", System.getProperty("user.home"))
                .run()
                .out();

        assertThat(LocalPaths.of(written)).isEqualTo(Path.of(expanded.strip()));
    }
}
