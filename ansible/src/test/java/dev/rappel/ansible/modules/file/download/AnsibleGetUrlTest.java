package dev.rappel.ansible.modules.file.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.LoopbackServer;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class AnsibleGetUrlTest {
    private final AnsibleGetUrlModule module = new AnsibleGetUrlModule();

    @AutoClose
    private final LoopbackServer server;

    private final Path directory;
    private final Path file;
    private final LocalHost host;

    AnsibleGetUrlTest(@TempDir Path directory, @TempDir Path notes) throws IOException {
        this.server = new LoopbackServer();
        this.directory = directory;
        this.file = directory.resolve("f");
        this.host = new LocalHost(notes);
    }

    private static ModuleCall<AnsibleGetUrlArguments> call(String url, Path dest, String more) {
        return Arguments.call(AnsibleGetUrlArguments.class, "{url: '%s', dest: '%s', %s}".formatted(url, dest, more));
    }

    private static String field(Value.MapValue result, String name) {
        return JsonValues.write(ResultBuilder.field(result, name, new Value.Text("absent")))
                .replace("\"", "");
    }

    @Test
    void replaces_a_stale_file_once_and_rolls_back() throws Exception {
        Files.writeString(file, "old");
        var call = call(server.serve("/f", "new"), file, "mode: a+x");
        var round = Rounds.run(host, module, call);
        assertThat(file).hasContent("new").isExecutable();
        assertThat(field(round.result(), "status_code")).isEqualTo("200");
        assertThat(field(round.result(), "md5sum")).isEqualTo("22af645d1859cb5ca6da0c484f1f37ea");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
        Rounds.undo(host, round.undo());
        assertThat(file).hasContent("old");
    }

    @Test
    void keeps_a_file_that_is_not_older_unless_forced() throws Exception {
        Files.writeString(file, "old");
        String url = server.serve("/cached", "new");
        assertThat(Rounds.diff(host, module, call(url, file, ""))).isInstanceOf(Change.None.class);
        Rounds.run(host, module, call(url, file, "force: true"));
        assertThat(file).hasContent("new");
    }

    @Test
    void names_the_file_in_a_directory_as_the_server_does() throws Exception {
        server.serve("/v2/app.bin", "a");
        Rounds.run(
                host,
                module,
                call(server.serve("/latest", 302, "", Map.of("Location", "/v2/app.bin?x=1")), directory, ""));
        String attachment =
                server.serve("/get", 200, "b", Map.of("Content-Disposition", "attachment; filename=\"../b c\""));
        Rounds.run(host, module, call(attachment, directory, ""));
        assertThat(directory.resolve("app.bin")).hasContent("a");
        assertThat(directory.resolve("b c")).hasContent("b");
    }

    @Test
    void checks_a_published_checksum_and_then_downloads_nothing() throws Exception {
        String sums = server.serve("/private/sums", "22af645d1859cb5ca6da0c484f1f37ea  ./f\n");
        var call =
                call(server.serve("/private/f", "new").replace("//", "//a:b@"), file, "checksum: 'md5:" + sums + "'");
        assertThat(Rounds.run(host, module, call).acts().getFirst().line()).doesNotContain("a:b");
        server.serve("/private/f", 500, "", Map.of());
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
    }

    @Test
    void keeps_the_file_when_the_download_is_wrong() throws Exception {
        Files.writeString(file, "old");
        assertThatThrownBy(() -> Rounds.run(
                        host, module, call(server.serve("/f", "new"), file, "checksum: 'md5:" + "0".repeat(32) + "'")))
                .isInstanceOf(Failure.class);
        assertThatThrownBy(() -> Rounds.run(host, module, call(server.serve("/f", 500, "oops", Map.of()), file, "")))
                .isInstanceOf(Failure.class);
        assertThat(file).hasContent("old");
    }

    @Test
    void reports_the_status_of_a_missing_file() throws Exception {
        var result = Rounds.run(host, module, call(server.serve("/f", 404, "", Map.of()), file, ""))
                .result();
        assertThat(JsonValues.write(result)).contains("\"failed\":true", "\"status_code\":404", "\"changed\":false");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void copies_a_file_url() throws Exception {
        var call = call(
                Files.writeString(directory.resolve("a b"), "local").toUri().toString(), file, "");
        Rounds.run(host, module, call);
        assertThat(file).hasContent("local");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
    }

    @Test
    void uses_an_uppercase_proxy_variable() throws Exception {
        String proxy = server.serve("/f", "proxied").replace("/f", "");
        Rounds.run(host, module, call("http://127.0.0.1:1/f", file, "environment: {HTTP_PROXY: '" + proxy + "'}"));
        assertThat(server.requests()).containsExactly("GET http://127.0.0.1:1/f");
    }
}
