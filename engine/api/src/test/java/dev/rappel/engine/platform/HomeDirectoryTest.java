package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HomeDirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void an_absolute_home_wins_even_before_it_exists() {
        Path home = directory.resolve("service");

        assertThat(HomeDirectory.choose(Map.of("HOME", home.toString()), directory))
                .isEqualTo(home);
        assertThat(HomeDirectory.choose(Map.of("HOME", "relative"), directory)).isEqualTo(directory);
        assertThat(HomeDirectory.choose(Map.of(), directory)).isEqualTo(directory);
    }
}
