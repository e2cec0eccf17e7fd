package dev.rappel.ansible.modules.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Undo;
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
class AnsibleUriTest {
    private final AnsibleUriModule module = new AnsibleUriModule();
    private final LocalHost host = new LocalHost();

    @AutoClose
    private final LoopbackServer server;

    AnsibleUriTest() throws IOException {
        server = new LoopbackServer();
    }

    private static ModuleCall<AnsibleUriArguments> call(String url, String more) {
        return Arguments.call(AnsibleUriArguments.class, "{url: '%s', %s}".formatted(url, more));
    }

    private Value.MapValue send(String url, String more) throws Failure, InterruptedException {
        return Rounds.run(host, module, call(url, more)).result();
    }

    private static String field(Value.MapValue result, String name) {
        return JsonValues.write(ResultBuilder.field(result, name, new Value.Text("absent")))
                .replace("\"", "");
    }

    @Test
    void sends_nothing_while_planning_and_a_request_only_once() throws Exception {
        var call = call(server.serve("/a", 200, "{\"n\": 1}", Map.of("Content-Type", "application/json")), "");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.Some.class);
        Value.MapValue result = Rounds.run(host, module, call).result();
        assertThat(server.requests()).containsExactly("GET /a");
        assertThat(field(result, "json")).isEqualTo("{n:1}");
        assertThat(field(result, "content")).isEqualTo("absent");
        assertThat(field(result, "content_type")).isEqualTo("application/json");
    }

    @Test
    void a_post_is_irreversible_but_reports_no_change() throws Exception {
        var round = Rounds.run(
                host,
                module,
                call(server.serve("/a", ""), "method: post, body_format: json, body: {a: [1.50, é, true, null]}"));
        assertThat(server.requests()).containsExactly("POST /a {\"a\": [1.5, \"\\u00e9\", true, null]}");
        assertThat(round.undo()).isInstanceOf(Undo.Impossible.class);
        assertThat(field(round.result(), "changed")).isEqualTo("false");
    }

    @Test
    void encodes_a_form() throws Exception {
        send(
                server.serve("/a", ""),
                "method: PUT, body_format: form-urlencoded, body: {a: [1, 'x y*~'], b: true, c: null}");
        assertThat(server.requests()).containsExactly("PUT /a a=1&a=x+y%2A~&b=True");
    }

    @Test
    void follows_redirects_by_the_task_s_rule() throws Exception {
        server.serve("/new", "");
        String old = server.serve("/old", 302, "", Map.of("Location", "/new"));
        assertThat(field(send(old, "status_code: [200, 302]"), "status")).isEqualTo("200");
        assertThat(field(send(old, "follow_redirects: none"), "location")).endsWith(server.port() + "/new");
        assertThat(field(send(old, "method: POST"), "status")).isEqualTo("302");
        send(old, "method: POST, body: x, follow_redirects: all");
        assertThat(server.requests()).endsWith("POST /old x", "GET /new");
    }

    @Test
    void authenticates_when_asked_or_forced() throws Exception {
        String url = server.serve("/private", "");
        assertThat(field(send(url, "url_username: a, url_password: b"), "status"))
                .isEqualTo("200");
        assertThat(field(send(url, "url_username: a, url_password: b, force_basic_auth: true"), "status"))
                .isEqualTo("200");
        assertThat(server.requests()).hasSize(3);
        assertThat(RequestContext.netrcEntry("machine x login u password p\ndefault login a password b", "y"))
                .contains(new UrlParts.Credentials("a", "b"));
    }

    @Test
    void a_wrong_status_and_no_response_are_failed_results() throws Exception {
        String url = server.serve("/a", 503, "", Map.of());
        assertThat(JsonValues.write(send(url, ""))).contains("\"status\":503", "\"failed\":true");
        server.close();
        assertThat(JsonValues.write(send(url, ""))).contains("\"status\":-1", "\"failed\":true");
    }

    @Test
    void goes_through_the_proxy_unless_excepted() throws Exception {
        String url = server.serve("/a", "");
        String proxy = "http_proxy: '127.0.0.1:" + server.port() + "'";
        send(url, "environment: {" + proxy + "}");
        send(url, "environment: {" + proxy + ", NO_PROXY: 'x, 127.0.0.1'}");
        assertThat(server.requests()).containsExactly("GET " + url, "GET /a");
    }

    @Test
    void stores_the_response_and_honors_creates(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("f");
        var call = call(server.serve("/a", "é"), "dest: '%s', creates: '%s'".formatted(file, file));
        var round = Rounds.run(host, module, call);
        assertThat(Files.readString(file)).isEqualTo("é");
        assertThat(Rounds.diff(host, module, call)).isInstanceOf(Change.None.class);
        Rounds.undo(host, round.undo());
        assertThat(file).doesNotExist();
    }

    @Test
    void a_second_response_in_one_file_is_known_later(@TempDir Path directory) throws Exception {
        var call = call(server.serve("/a", "x"), "dest: '%s'".formatted(directory.resolve("f")));
        var observed = Rounds.observe(host, module, call);
        var first = (Change.Some<?>) module.diff(observed, call);
        assertThat(module.diff(module.predict(observed, call, first.acts()), call))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS));
    }

    @Test
    void reports_the_reason_phrase_and_the_headers_as_python_does() throws Exception {
        String cookies = server.serve("/c", 200, "", Map.of("Set-Cookie", "z=1, a=2"));
        assertThat(field(send(cookies, ""), "cookies_string")).isEqualTo("z=1; a=2");
        Value.MapValue moved =
                send(server.serve("/d/old", 301, "", Map.of("Location", "http:new")), "follow_redirects: none");
        assertThat(field(moved, "msg")).endsWith("HTTP Error 301: Moved Permanently");
        assertThat(field(moved, "location")).endsWith(server.port() + "/d/new");
    }
}
