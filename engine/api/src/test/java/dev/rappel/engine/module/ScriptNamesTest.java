package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Many scripts are loaded at their first use, so a wrong name would otherwise show only in a lab. */
final class ScriptNamesTest {
    private static final Pattern REFERENCE = Pattern.compile("(?:\"|# include: )[./a-z]*?([a-z-]+\\.sh)[\"\n]");

    @Test
    void each_script_that_is_named_exists() throws IOException {
        Set<String> files = new TreeSet<>();
        Set<String> named = new TreeSet<>();
        for (Path source : ProductSources.all()) {
            files.add(source.getFileName().toString());
            REFERENCE.matcher(Files.readString(source)).results().forEach(match -> named.add(match.group(1)));
        }

        assertThat(named)
                .contains("durable.sh")
                .filteredOn(name -> !files.contains(name))
                .isEmpty();
    }
}
