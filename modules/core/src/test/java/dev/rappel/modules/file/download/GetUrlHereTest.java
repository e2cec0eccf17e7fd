package dev.rappel.modules.file.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code get_url} from a server of this machine. */
@Tag("shell")
class GetUrlHereTest {
    private static final byte[] CONTENT = "new\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    @TempDir
    Path notes;

    private final GetUrlModule module = new GetUrlModule();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private volatile String sums = "";
    private HttpServer server;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> line.matches("\\S*/(curl|wget) .*"))
                .forEach(seen::add);
        String path = exchange.getRequestURI().toString();
        String user = exchange.getRequestHeaders().getFirst("Authorization");
        // ops:p"w\ 2
        boolean known = "Basic b3BzOnAid1wgMg==".equals(user);
        seen.add(path + " " + exchange.getRequestHeaders().getFirst("X-Team"));
        if (user != null) {
            seen.add("user for " + path);
        }
        if (path.startsWith("/closed") && !known) {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"x\"");
            exchange.sendResponseHeaders(401, -1);
        } else if (path.equals("/none")) {
            exchange.sendResponseHeaders(404, -1);
        } else {
            byte[] body = path.startsWith("/sums") ? sums.getBytes(StandardCharsets.UTF_8) : CONTENT;
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    private ModuleCall<GetUrlArguments> call(String path, String yaml) {
        return Arguments.call(
                GetUrlArguments.class,
                "{url: 'http://127.0.0.1:%d%s', dest: %s/f%s}"
                        .formatted(server.getAddress().getPort(), path, directory, yaml));
    }

    /** This machine as if it had only these of the two programs. */
    private LocalHost with(String... binaries) {
        return new LocalHost(notes) {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                String text = script.text();
                for (String program : List.of("curl", "wget")) {
                    if (!List.of(binaries).contains(program)) {
                        text = text.replace("command -v " + program, "false");
                    }
                }
                return super.run(new Script(text, script.parameters(), script.environment(), script.deadline()));
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void a_file_comes_with_its_rights_and_goes_again(String program) throws Exception {
        LocalHost host = with(program);
        ModuleCall<GetUrlArguments> call = call("/closed/a%20b?c=[1]", """
            , checksum: SHA256:%s, mode: "0640", headers: {X-Team: "a b"}, url_username: ops,
            url_password: 'p"w\\ 2'\
            """.formatted(Sha256.of(CONTENT)));
        var round = Rounds.run(host, module, call);
        assertThat(directory.resolve("f")).hasBinaryContent(CONTENT);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("f"))))
                .isEqualTo("rw-r-----");
        assertThat(round.acts().getFirst().kind()).isEqualTo(Act.Kind.CREATE);
        assertThat(seen)
                .contains("/closed/a%20b?c=[1] a b")
                .anyMatch(line -> line.contains(program + " "))
                .noneMatch(line -> line.contains("p\"w"));
        Rounds.undo(host, round.undo());
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void what_is_not_right_never_takes_its_place(String program) throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "old\n");
        LocalHost host = with(program);
        assertThatThrownBy(() -> Rounds.run(host, module, call("/", ", checksum: 'sha256:" + "0".repeat(64) + "'")))
                .hasStackTraceContaining("checksum mismatch: got sha256 " + Sha256.of(CONTENT));
        assertThatThrownBy(() -> Rounds.run(host, module, call("/none", ", force: true")))
                .hasStackTraceContaining("404");
        assertThat(file).hasContent("old\n");
        assertThat(directory.toFile().list()).containsExactly("f");
    }

    @Test
    void sets_the_mode_of_a_file_that_matches_an_md5_checksum() throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "text");
        Rounds.run(with("curl"), module, call("/", ", checksum: 'md5:1cb251ec0d568de6a929b520c4aed8d1', mode: '0600'"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(seen).isEmpty();
    }

    @Test
    void a_file_that_is_there_is_fetched_again_only_by_force() throws Exception {
        Path file = Files.writeString(directory.resolve("f"), "old\n");
        LocalHost host = with("curl");
        assertThat(Rounds.diff(host, module, call("/", ""))).isInstanceOf(Change.None.class);
        var privileges = Rounds.run(host, module, call("/", ", mode: '0600'"));
        assertThat(file).hasContent("old\n");
        Rounds.undo(host, privileges.undo());
        var round = Rounds.run(host, module, call("/", ", force: true"));
        assertThat(file).hasBinaryContent(CONTENT);
        Rounds.undo(host, round.undo());
        assertThat(file).hasContent("old\n");
        assertThat(seen).anyMatch(line -> line.startsWith("/ "));
    }

    private ModuleCall<GetUrlArguments> published(String algorithm) {
        return call(
                "/v7/app.tar?x=/y",
                ", checksum: '%s:http://127.0.0.1:%d/sums'"
                        .formatted(algorithm, server.getAddress().getPort()));
    }

    private long fetched() {
        return seen.stream().filter(line -> line.startsWith("/v7/")).count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void a_published_hash_is_looked_up(String program) throws Exception {
        LocalHost host = with(program);
        String hash = Sha256.of(CONTENT);
        sums = "%s  other\r\n%s *./app.tar\r\n".formatted("0".repeat(64), hash.toUpperCase(Locale.ROOT));
        Rounds.run(host, module, published("sha256"));
        assertThat(directory.resolve("f")).hasBinaryContent(CONTENT);
        assertThat(Rounds.diff(host, module, published("sha256"))).isInstanceOf(Change.None.class);
        sums = "\ufeff%s *./app.tar\r\n%s  other\r\n".formatted(hash.toUpperCase(Locale.ROOT), "0".repeat(64));
        assertThat(Rounds.diff(host, module, published("sha256"))).isInstanceOf(Change.None.class);
        sums = hash;
        assertThat(Rounds.diff(host, module, published("sha256"))).isInstanceOf(Change.None.class);
        assertThat(fetched()).isEqualTo(1);
        // The file is there, but nobody knows whether it is the right one.
        assertThat(Rounds.diff(with(), module, published("sha256"))).isInstanceOf(Change.Some.class);
        sums = "1".repeat(64) + "  app.tar\n";
        assertThatThrownBy(() -> Rounds.run(host, module, published("sha256")))
                .hasStackTraceContaining("got sha256 " + hash + ", expected 111");
        sums = hash + "  other\n";
        assertThatThrownBy(() -> Rounds.run(host, module, published("sha256")))
                .hasStackTraceContaining("has no entry for app.tar");
        assertThat(directory.toFile().list()).containsExactly("f");
    }

    /** Hashes often come from the makers' server, and the file from one of the own house. */
    @ParameterizedTest
    @ValueSource(strings = {"curl", "wget"})
    void another_server_that_publishes_the_hash_is_told_no_secrets(String program) throws Exception {
        sums = Sha256.of(CONTENT);
        Rounds.run(with(program), module, call("/closed/app", """
            , checksum: 'sha256:http://localhost:%d/sums', headers: {X-Team: a}, url_username: ops,
            url_password: 'p"w\\ 2'\
            """.formatted(
                        server.getAddress().getPort())));
        assertThat(seen)
                .contains("/closed/app a", "user for /closed/app", "/sums null")
                .doesNotContain("user for /sums");
    }

    @Test
    void a_hash_may_be_of_another_kind() throws Exception {
        LocalHost host = with("curl");
        String md5 = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(CONTENT));
        ModuleCall<GetUrlArguments> call = call("/v7/app.tar", ", checksum: 'md5:" + md5 + "'");
        var round = Rounds.run(host, module, call);
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
        assertThat(fetched()).isEqualTo(1);
        Rounds.undo(host, round.undo());
        assertThat(directory).isEmptyDirectory();
        Files.writeString(directory.resolve("f"), "old\n");
        Rounds.undo(host, Rounds.run(host, module, call).undo());
        assertThat(directory.resolve("f")).hasContent("old\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sha256:12", "12", "sha3:12", "sha256:file:///x", "sha256:http://a:b@c/d"})
    void what_is_no_checksum_is_refused(String checksum) {
        assertThatThrownBy(() -> call("/", ", checksum: '" + checksum + "'"))
                .hasStackTraceContaining("64 hexadecimal digits");
    }

    @Test
    void a_host_without_a_program_for_it_says_so() {
        assertThatThrownBy(() -> Rounds.run(with(), module, call("/", "")))
                .hasStackTraceContaining("neither curl nor wget is installed");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHA256 (app.tar) = ", "SHA256 (./app.tar) = ", "SHA256(app.tar)= ", "SHA2-256(app.tar)= "})
    void a_tagged_hash_is_chosen_by_name_and_algorithm(String prefix) throws Exception {
        String wrong = "0".repeat(64);
        sums = String.join(
                "\r\n",
                "Hash: SHA256",
                "SHA3-256 (app.tar) = " + wrong,
                "MD5 (app.tar) = " + "0".repeat(32),
                "SHA256 (other (1).tar) = " + wrong,
                prefix + Sha256.of(CONTENT));
        Rounds.run(with("curl"), module, published("sha256"));
        assertThat(directory.resolve("f")).hasBinaryContent(CONTENT);
        assertThat(Rounds.diff(with("curl"), module, published("sha256"))).isInstanceOf(Change.None.class);
    }
}
