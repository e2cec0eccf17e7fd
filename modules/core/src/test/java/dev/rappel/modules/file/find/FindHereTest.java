package dev.rappel.modules.file.find;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code find} on a real file system. */
@Tag("shell")
class FindHereTest {
    @TempDir
    Path directory;

    private List<String> find(String yaml) throws Exception {
        var call = Arguments.call(
                FindArguments.class, "{paths: [" + directory + ", " + directory + "/missing], " + yaml + "}");
        Value files =
                Rounds.observe(new LocalHost(), new FindModule(), call).fields().get("files");
        return ((Value.ListValue) Objects.requireNonNull(files))
                .items().stream()
                        .map(file -> (Value.Text) Objects.requireNonNull(
                                ((Value.MapValue) file).fields().get("path")))
                        .map(path -> path.text().substring(directory.toString().length() + 1))
                        .toList();
    }

    @Test
    void filters_by_name_type_depth_age_and_size() throws Exception {
        Files.createDirectories(directory.resolve("d/e"));
        for (String name : List.of("a.log", "b,\n.txt", ".h.log", "d/c.log", "d/e/f.log")) {
            Files.writeString(directory.resolve(name), "");
        }
        Files.write(directory.resolve("a.log"), new byte[1024]);
        Files.setLastModifiedTime(directory.resolve("a.log"), FileTime.fromMillis(0));
        Files.createSymbolicLink(directory.resolve("link"), Path.of("d"));

        assertThat(find("patterns: '*.log', recurse: true")).containsExactly("a.log", "d/c.log", "d/e/f.log");
        assertThat(find("patterns: '*.log', recurse: true, depth: 2")).containsExactly("a.log", "d/c.log");
        assertThat(find("hidden: true, excludes: 'a*,b*'")).containsExactly(".h.log");
        assertThat(find("patterns: ['[!a],?.txt']")).containsExactly("b,\n.txt");
        assertThat(find("patterns: 'a,txt', use_regex: true")).containsExactly("a.log");
        assertThat(find("file_type: link")).containsExactly("link");
        assertThat(find("file_type: directory")).containsExactly("d");
        assertThat(find("age: 1w")).containsExactly("a.log");
        assertThat(find("size: 1k")).containsExactly("a.log");
        assertThat(find("size: -1023")).containsExactly("b,\n.txt");
    }

    @Test
    void renders_timestamps_without_an_exponent() throws Exception {
        Files.setLastModifiedTime(
                Files.writeString(directory.resolve("f"), ""), FileTime.fromMillis(1_700_000_000_000L));
        var call = Arguments.call(FindArguments.class, "{paths: " + directory + "}");
        assertThat(Rounds.observe(new LocalHost(), new FindModule(), call).toString())
                .contains("written=1700000000.0]");
    }

    @Test
    void rejects_unsupported_arguments_and_units() {
        assertThatThrownBy(() -> find("contains: x")).hasMessageContaining("contains");
        assertThatThrownBy(() -> find("age: 1y")).hasMessageContaining("`age` must be");
    }

    @Test
    void expands_paths_and_reports_checksums(@TempDir Path top) throws Exception {
        Files.createDirectory(top.resolve("sub"));
        Files.writeString(top.resolve("f"), "x\n");
        var call = Arguments.call(FindArguments.class, "{paths: " + top + "/sub/.., get_checksum: true}");
        assertThat(Rounds.observe(new LocalHost(), new FindModule(), call).toString())
                .contains(top + "/f", "6fcf9dfbd479ed82697fee719b9f8c610a11ff2a");
    }
}
