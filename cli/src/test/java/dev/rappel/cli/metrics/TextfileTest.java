package dev.rappel.cli.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TextfileTest {
    private static final Gauge SIZE = new Gauge("size_bytes", "A \\ size\nin bytes.");
    private static final Gauge AGE = new Gauge("age_seconds", "An age.");

    @TempDir
    private Path directory;

    @Test
    void each_metric_is_one_block_and_each_series_one_line() throws IOException {
        Path file = directory.resolve("a.prom");
        new Textfile(file)
                .write(List.of(
                        SIZE.sample(1, Map.of("member", "a")),
                        AGE.of(new Value.Decimal(0.00001), Map.of("b", "2", "a", "1"))
                                .findFirst()
                                .orElseThrow(),
                        SIZE.sample(1_798_000_000_000_000_123L, Map.of("member", "\"b\\\n")),
                        SIZE.sample(2, Map.of("member", "a", "cluster", ""))));

        assertThat(file).hasContent("""
            # HELP age_seconds An age.
            # TYPE age_seconds gauge
            age_seconds{a="1",b="2"} 0.000010
            # HELP size_bytes A \\\\ size\\nin bytes.
            # TYPE size_bytes gauge
            size_bytes{member="\\"b\\\\\\n"} 1798000000000000123
            size_bytes{member="a"} 2
            """);
    }

    @Test
    void labels_are_read_as_they_were_written() throws IOException {
        Textfile textfile = new Textfile(directory.resolve("a.prom"));
        Gauge.Sample sample = SIZE.sample(7, Map.of("cluster", "a\",b=\"\\n\n\r$1} 2", "other", "x"));
        textfile.write(List.of(sample, AGE.sample(1, Map.of("a", "b"))));

        assertThat(textfile.read(SIZE)).containsExactly(sample);
    }

    @Test
    void the_file_is_replaced_and_not_rewritten_even_after_an_interrupt() throws IOException {
        Path file = Files.writeString(directory.resolve("a.prom"), "old");
        Path openedEarlier = Files.createLink(directory.resolve("reader"), file);

        Thread.currentThread().interrupt();
        try {
            new Textfile(file).write(List.of(AGE.sample(1, Map.of("a", "b"))));
        } finally {
            boolean _ = Thread.interrupted();
        }

        assertThat(openedEarlier).hasContent("old");
        assertThat(file).content().contains("age_seconds");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r--r--");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("a.prom", "reader");
    }

    @Test
    void what_is_not_a_number_has_no_sample() {
        assertThat(Stream.of(new Value.Nothing(), new Value.Text("1"), new Value.Secret(new Value.Int(1)), null)
                        .flatMap(AGE::of))
                .isEmpty();
    }
}
