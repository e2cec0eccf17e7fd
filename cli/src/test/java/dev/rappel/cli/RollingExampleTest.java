package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.cli.terminal.ExitCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code web.yml} of docs/reference/rolling.md on three local hosts, each with an HTTP server on its own loopback address.
 * The strategy is the page's. The restart is replaced by a command that declares the same disruption and logs its host.
 */
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
final class RollingExampleTest {
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");
    private static final String RESTART = "systemd: {name: app, state: restarted}";

    private final List<HttpServer> servers = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void startHosts() throws IOException {
        int port = 0;
        for (String host : HOSTS) {
            HttpServer server = HttpServer.create(new InetSocketAddress(host, port), 0);
            server.createContext("/health", exchange -> {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            servers.add(server);
            port = server.getAddress().getPort();
        }
        String example = ManualExamplesTest.examples().stream()
                .filter(found -> found.page().equals("docs/reference/rolling.md"))
                .map(ManualExamplesTest.Example::text)
                .filter(text -> text.startsWith("# web.yml"))
                .findFirst()
                .orElseThrow();
        assertThat(example).contains(RESTART);
        Files.writeString(
                directory.resolve("web.yml"),
                example.replace("8080", String.valueOf(port))
                        .replace("become: true", "become: false")
                        .replace(RESTART, "command: {cmd: 'appctl {{inventory_hostname}}', disrupts: app}"));
        Files.writeString(
                directory.resolve("hosts.ini"),
                HOSTS.stream()
                        .map(host -> host + " ansible_connection=local\n")
                        .collect(Collectors.joining("", "[web]\n", "")));
        Path log = Files.createFile(directory.resolve("restarted"));
        writeScript("appctl", "echo \"$1\" >> '" + log + "'");
        // A command is only guarded where its unit exists.
        writeScript("systemctl", "case $* in *LoadState,ActiveState*) echo LoadState=loaded ;; esac");
    }

    @AfterEach
    void stopHosts() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void every_host_restarts_while_all_are_up() throws Exception {
        run().expect(0);
        assertThat(restarted()).isEqualTo(HOSTS);
    }

    @Test
    void the_last_serving_host_does_not_restart() throws Exception {
        servers.get(1).stop(0);
        servers.get(2).stop(0);
        assertThat(run().expect(ExitCode.REFUSED.number()).text())
                .contains("the play's guard \"The other hosts answer", HOSTS.get(1));
        assertThat(restarted()).isEmpty();
    }

    @Test
    void the_only_host_that_is_down_may_restart() throws Exception {
        servers.get(1).stop(0);
        run("-l", HOSTS.get(1)).expect(0);
        assertThat(restarted()).containsExactly(HOSTS.get(1));
    }

    private List<String> restarted() throws IOException {
        return Files.readAllLines(directory.resolve("restarted"));
    }

    private void writeScript(String name, String body) throws IOException {
        Path script = Files.createDirectories(directory.resolve("bin")).resolve(name);
        Files.writeString(script, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /** Starts a process, because the local hosts inherit its {@code PATH}. */
    private Outcome run(String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(RappelProcess.commandLine(
                "run",
                directory.resolve("web.yml").toString(),
                "-i",
                directory.resolve("hosts.ini").toString(),
                "--yes"));
        command.add(1, "-Duser.home=" + directory);
        command.addAll(List.of(options));
        Path output = directory.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("RAPPEL_STATE", directory.resolve("state").toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("the run has ended")
                    .isTrue();
            return new Outcome(process.exitValue(), Files.readString(output), "");
        } finally {
            process.destroyForcibly();
        }
    }
}
