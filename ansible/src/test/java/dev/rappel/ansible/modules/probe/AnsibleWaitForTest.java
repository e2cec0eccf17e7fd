package dev.rappel.ansible.modules.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.Rounds;
import dev.rappel.testkit.VirtualTimeHost;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
class AnsibleWaitForTest {
    private final VirtualTimeHost host = new VirtualTimeHost();

    private String await(String yaml) throws Failure, InterruptedException {
        var call = Arguments.call(AnsibleWaitForArguments.class, yaml);
        return JsonValues.write(
                        Rounds.run(host, new AnsibleWaitForModule(), call).result())
                .replace("\"", "");
    }

    @Test
    void sleeps_without_a_port_or_path() throws Exception {
        assertThat(await("{timeout: 7, delay: 2}")).doesNotContain("failed");
        assertThat(host.pauses()).containsExactly(Duration.ofSeconds(9));
    }

    @Test
    void finds_a_match_at_the_end_of_a_large_file(@TempDir Path directory) throws Exception {
        Path log = Files.writeString(directory.resolve("log"), "noise\n".repeat(300_000) + "ready on 80\n");
        assertThat(await("{path: '" + log + "', search_regex: '^(\\w+) on (?P<tcp_port>\\d+)$'}"))
                .contains("match_groups:[ready,80]", "match_groupdict:{tcp_port:80}");
    }

    @Test
    void a_timeout_is_a_failed_result(@TempDir Path directory) throws Exception {
        assertThat(await("{path: '" + directory + "', state: absent, timeout: 600, sleep: 250, msg: still there}"))
                .contains("failed:true", "msg:still there", "elapsed:600");
        assertThat(host.pauses()).extracting(Duration::toSeconds).containsExactly(250L, 250L, 100L);
    }

    @Test
    void counts_connections_until_a_port_is_drained() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 5, loopback)) {
            String port = "port: " + server.getLocalPort();
            assertThat(await("{state: drained, " + port + "}")).doesNotContain("failed");
            try (var _ = new Socket(loopback, server.getLocalPort())) {
                assertThat(await("{state: drained, timeout: 1, " + port + "}")).contains("active connections: 1");
                assertThat(await("{state: drained, exclude_hosts: [127.0.0.1], " + port + "}"))
                        .doesNotContain("failed");
            }
            assertThat(await("{" + port + "}")).contains("state:started");
        }
    }

    @Test
    void waits_until_the_host_is_reachable_again() throws Exception {
        VirtualTimeHost rebooting = new VirtualTimeHost() {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return pauses().size() < 3 ? new ScriptResult(255, "", "") : super.run(script);
            }
        };
        var call = Arguments.call(WaitForConnectionArguments.class, "{delay: 5, sleep: 2}");
        assertThat(Rounds.run(rebooting, new WaitForConnectionModule(), call)
                        .result()
                        .fields())
                .doesNotContainKey("failed");
        assertThat(rebooting.pauses()).extracting(Duration::toSeconds).containsExactly(5L, 2L, 2L);
    }
}
