package dev.rappel.modules.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code stat} on a real file system. */
@Tag("shell")
class StatHereTest {
    @TempDir
    Path directory;

    private Map<String, Value> stat(String yaml) throws Exception {
        StatModule module = new StatModule();
        var call = Arguments.call(StatArguments.class, "{path: " + directory.toRealPath() + "/" + yaml + "}");
        var state = Rounds.observe(new LocalHost(), module, call);
        Value.MapValue result = module.result(state, call);
        return ((Value.MapValue) Objects.requireNonNull(result.fields().get("stat"))).fields();
    }

    @Test
    void a_file_is_told_of_and_a_link_too() throws Exception {
        Path file = Files.writeString(directory.resolve("a b"), "text");
        Files.setLastModifiedTime(file, FileTime.fromMillis(86_400_000));
        Files.createSymbolicLink(directory.resolve("link"), Path.of("a b"));
        assertThat(stat("a b"))
                .containsEntry("isreg", new Value.Bool(true))
                .containsEntry("size", new Value.Int(4))
                .containsEntry("mtime", new Value.Int(86_400))
                .containsEntry("readable", new Value.Bool(true))
                .containsEntry("executable", new Value.Bool(false))
                .containsEntry("checksum", new Value.Text(Sha256.of("text".getBytes(StandardCharsets.UTF_8))));
        assertThat(stat("link"))
                .containsEntry("islnk", new Value.Bool(true))
                .containsEntry("lnk_target", new Value.Text("a b"))
                .containsEntry("lnk_source", new Value.Text(file.toRealPath().toString()))
                .doesNotContainKey("checksum");
        for (boolean checksum : new boolean[] {true, false}) {
            assertThat(stat("link, follow: true, get_checksum: " + checksum))
                    .containsEntry("isreg", new Value.Bool(true))
                    .containsEntry("mtime", new Value.Int(86_400));
        }
    }

    @Test
    void a_hash_may_be_of_another_kind() throws Exception {
        Files.writeString(directory.resolve("f"), "text");
        Files.createSymbolicLink(directory.resolve("link"), Path.of("f"));
        Value md5 = new Value.Text("1cb251ec0d568de6a929b520c4aed8d1");
        assertThat(stat("f, checksum_algorithm: md5")).containsEntry("checksum", md5);
        assertThat(stat("link, follow: true, checksum_algorithm: md5")).containsEntry("checksum", md5);
        assertThat(stat("f, checksum_algorithm: md5, get_checksum: false")).doesNotContainKey("checksum");
    }

    @Test
    void a_socket_is_told_from_other_things() throws Exception {
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
            assertThat(stat("s"))
                    .containsEntry("issock", new Value.Bool(true))
                    .containsEntry("isfifo", new Value.Bool(false))
                    .containsEntry("isreg", new Value.Bool(false));
        }
    }

    @Test
    void of_a_missing_path_only_that_is_told() throws Exception {
        assertThat(stat("no")).containsOnlyKeys("exists", "path");
        Files.createSymbolicLink(directory.resolve("link"), Path.of("no"));
        assertThat(stat("link, follow: true")).containsEntry("islnk", new Value.Bool(true));
    }
}
