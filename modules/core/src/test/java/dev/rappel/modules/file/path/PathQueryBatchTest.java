package dev.rappel.modules.file.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.FileStatusBatch;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Sha256;
import dev.rappel.testkit.LocalHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several paths that are looked at together. */
@Tag("shell")
class PathQueryBatchTest {
    /** In place of the programs: whoever starts one has not read what is known. */
    private static final String NO_PROCESS = "stat() { exit 9; }; sha256sum() { exit 9; }\n";

    @TempDir
    Path directory;

    @TempDir
    Path notes;

    @BeforeEach
    void files() throws Exception {
        Files.writeString(directory.resolve("small"), "one\n");
        Files.writeString(directory.resolve("other"), "two\n");
        Files.writeString(directory.resolve("empty"), "");
        Files.writeString(directory.resolve("larger"), "a".repeat(70_000));
        Files.writeString(directory.resolve("with blank"), "three\n");
        Files.createDirectory(directory.resolve("folder"));
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("small"));
        Files.createSymbolicLink(directory.resolve("nowhere"), directory.resolve("gone"));
    }

    private PathQuery query(String name, boolean follow, Optional<String> wanted) {
        return new PathQuery(
                new HostPath(directory.resolve(name).toString()),
                follow,
                wanted.map(text -> new PathQuery.Wanted(Sha256.of(text.getBytes(StandardCharsets.UTF_8)), 0, 1000)),
                FileOwnership.ANY,
                false);
    }

    private static Script after(String first, Script script) {
        return new Script(
                first + script.text(), script.parameters(), script.environment(), script.deadline(), script.impact());
    }

    @Test
    void each_answer_is_the_one_that_it_would_be_alone() throws Exception {
        LocalHost host = new LocalHost(notes);
        List<Script> all = new ArrayList<>();
        List<String> names;
        try (Stream<Path> there = Files.list(directory)) {
            names = there.map(path -> path.getFileName().toString()).sorted().toList();
        }
        for (String name : Stream.concat(names.stream(), Stream.of("missing")).toList()) {
            for (boolean follow : List.of(true, false)) {
                all.add(query(name, follow, Optional.empty()).script());
                all.add(query(name, follow, Optional.of("one\n")).script());
            }
        }
        String known = FileStatusBatch.prelude(all);
        assertThat(known).contains(directory + "/small").doesNotContain("blank");
        for (Script script : all) {
            assertThat(host.run(after(known, script)))
                    .as(script.parameters().toString())
                    .isEqualTo(host.run(script));
        }
    }

    @Test
    void what_is_known_costs_no_process() throws Exception {
        Script small = query("small", false, Optional.of("one\n")).script();
        Script other = query("other", false, Optional.of("two\n")).script();
        String known = FileStatusBatch.prelude(List.of(small, other)) + NO_PROCESS;
        LocalHost host = new LocalHost(notes);
        assertThat(host.run(after(known, other))).isEqualTo(host.run(other));
    }

    @Test
    void nothing_is_asked_ahead_for_one_file_or_what_the_kernel_makes_up() {
        Script small = query("small", false, Optional.empty()).script();
        Script kernel =
                new PathQuery(new HostPath("/proc/kmsg"), false, Optional.empty(), FileOwnership.ANY, false).script();
        assertThat(FileStatusBatch.prelude(List.of(small, small, kernel))).isEmpty();
    }
}
