package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.shell.ShellEnvironmentReset;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class LocalConnectionTest {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private HostConnections open(boolean exclusive) {
        return HostConnections.open(
                List.of(SshTarget.of("here", "here").withLocal(new SshTarget.Local(directory, exclusive))),
                KeyPassphraseSource.NONE);
    }

    @Test
    void runs_scripts_in_the_given_directory() throws Exception {
        try (HostConnections hosts = open(false)) {
            String large = "x".repeat(3_000_000);
            ScriptResult result = hosts.to("here", RunAs.LOGIN)
                    .run(Script.of("pwd -P; echo ${#1} >&2; exit 3", DEADLINE, new Value.Text(large)));
            assertThat(result).isEqualTo(new ScriptResult(3, directory.toRealPath() + "\n", "3000000\n"));
        }
    }

    @Test
    void pipes_more_data_than_it_buffers_in_both_directions() throws Exception {
        byte[] data = new byte[5_000_000];
        new Random(1).nextBytes(data);
        try (HostConnections hosts = open(false);
                ServerSocketChannel listener = listen();
                SocketChannel peer = SocketChannel.open(listener.getLocalAddress());
                SocketChannel client = listener.accept()) {
            FutureTask<byte[]> echo = new FutureTask<>(() -> {
                client.write(ByteBuffer.wrap(data));
                client.shutdownOutput();
                return Channels.newInputStream(client).readNBytes(data.length);
            });
            Thread.ofPlatform().start(echo);

            ScriptResult result = hosts.to("here", RunAs.LOGIN)
                    .pipe("cat > 'a b'; cat 'a b'; printf done >&2; exit 3", peer, DEADLINE);

            assertThat(result).isEqualTo(new ScriptResult(3, "", "done"));
            assertThat(echo.get()).isEqualTo(data);
            assertThat(directory.resolve("a b")).hasBinaryContent(data);
        }
    }

    @Test
    void a_pipe_has_a_deadline() throws Exception {
        try (HostConnections hosts = open(false);
                ServerSocketChannel listener = listen();
                SocketChannel peer = SocketChannel.open(listener.getLocalAddress())) {
            assertThatThrownBy(() -> hosts.to("here", RunAs.LOGIN).pipe("cat", peer, Duration.ofSeconds(1)))
                    .hasMessage("the transfer on here did not finish within 1s");
        }
    }

    private static ServerSocketChannel listen() throws Exception {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @Test
    void kills_a_script_that_times_out() throws Exception {
        try (HostConnections hosts = open(false)) {
            HostAccess host = hosts.to("here", RunAs.LOGIN);
            assertThatThrownBy(() -> host.run(Script.of("sleep 600 & echo $! > pid; wait", Duration.ofSeconds(2))))
                    .hasMessageContaining("did not finish");
            assertThat(isRunning()).isFalse();
            assertThat(host.run(Script.of("true", DEADLINE)).ok()).isTrue();
        }
    }

    @Test
    void kills_a_running_script_when_it_is_closed() throws Exception {
        FutureTask<ScriptResult> script;
        try (HostConnections hosts = open(false)) {
            HostAccess host = hosts.to("here", RunAs.LOGIN);
            script =
                    new FutureTask<>(() -> host.run(Script.of("sleep 600 & echo $! > pid; wait", Duration.ofHours(1))));
            Thread.ofVirtual().start(script);
            assertThat(host.run(Script.of("until [ -s pid ]; do sleep 0.1; done", DEADLINE))
                            .ok())
                    .isTrue();
        }
        assertThatThrownBy(script::get).hasCauseInstanceOf(Failure.class);
        assertThat(isRunning()).isFalse();
    }

    private boolean isRunning() throws Exception {
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(directory.resolve("pid")).strip()))
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    @Test
    void only_exclusive_runs_exclude_each_other() throws Exception {
        try (HostConnections first = open(true);
                HostConnections second = open(true);
                HostConnections helper = open(false)) {
            first.lock("here", "ann");
            helper.lock("here", "eve");
            assertThatThrownBy(() -> second.lock("here", "bob"))
                    .isInstanceOfSatisfying(
                            Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.LOCKED));
        }
    }

    @Test
    void tests_with_different_homes_do_not_exclude_each_other() throws Exception {
        String home = System.getProperty("user.home");
        try (HostConnections first = open(true)) {
            first.lock("here", "ann");
            System.setProperty("user.home", directory + "/bob's home");
            try (HostConnections second = open(true)) {
                assertThat(second.lockHolder("here")).isEmpty();
                second.lock("here", "bob");
                assertThat(second.lockHolder("here")).contains("bob");
            }
        } finally {
            System.setProperty("user.home", home);
        }
    }

    @Test
    void the_environment_cannot_move_the_lock() throws Exception {
        String holder = ShellResource.text(HostLock.class, "lock-holder.sh") + "printf %s \"$p\"";
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-c", ShellEnvironmentReset.ENV_PREFIX + " sh -c \"$0\"", holder);
        shell.environment().put("test_lock_directory", directory.toString());

        assertThat(shell.start().inputReader().readLine()).isIn("/run/systemd/system", "/run", "/");
    }

    @Test
    void names_of_one_machine_share_its_lock() throws Exception {
        List<String> names = List.of("a", "b", "c", "d");
        List<SshTarget> targets = names.stream()
                .map(name -> SshTarget.of(name, name).withLocal(new SshTarget.Local(directory, true)))
                .toList();
        try (HostConnections hosts = HostConnections.open(targets, KeyPassphraseSource.NONE)) {
            List<String> ids = new Parallel(names.size()).map(names, name -> {
                hosts.lock(name, "ann");
                return hosts.machineId(name) + " " + hosts.machine(name);
            });
            assertThat(ids).containsOnly(ids.getFirst());
        }
    }

    @Test
    void connects_with_a_plain_socket() throws Exception {
        try (HostConnections hosts = open(false)) {
            HostAccess host = hosts.to("here", RunAs.LOGIN);
            int port;
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    ByteChannel channel = host.connect("localhost", server.getLocalPort(), DEADLINE);
                    Socket accepted = server.accept()) {
                port = server.getLocalPort();
                channel.write(ByteBuffer.wrap(new byte[] {7}));
                assertThat(accepted.getInputStream().read()).isEqualTo(7);
            }
            assertThatThrownBy(() -> host.connect("127.0.0.1", port, DEADLINE))
                    .isInstanceOfSatisfying(
                            Failure.class,
                            failure -> assertThat(failure.reason()).isEqualTo(PortReason.CONNECTION_REFUSED));
        }
    }
}
