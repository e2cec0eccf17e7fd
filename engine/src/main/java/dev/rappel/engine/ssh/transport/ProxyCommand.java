package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Adapts a {@code ProxyCommand} (see ssh_config(5)) to the socket that SSHJ expects. */
final class ProxyCommand extends Socket {
    private static final int MAX_STDERR_LENGTH = 16 * 1024;
    private static final Duration STDERR_TIMEOUT = Duration.ofMillis(500);

    private final String command;
    private final Process process;
    private volatile String stderr = "";
    private final Thread stderrReader;

    private ProxyCommand(String command, Process process) {
        this.command = command;
        this.process = process;
        this.stderrReader = Threads.start("ProxyCommand stderr", this::readStderr);
    }

    /** Starts the command in the user's shell, as ssh does. */
    static ProxyCommand start(String command, LocalUserAndHost local) throws IOException {
        String shell = local.variable("SHELL").filter(s -> !s.isEmpty()).orElse("/bin/sh");
        // The terminal signals the whole process group, but a run needs its connections to stop safely.
        List<String> shielded =
                List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh", shell, "-c", "exec " + command);
        return new ProxyCommand(command, LocalPaths.process(shielded).start());
    }

    private void readStderr() {
        byte[] chunk = new byte[1024];
        try (InputStream from = process.getErrorStream()) {
            int count;
            while ((count = from.read(chunk)) >= 0) {
                String all = stderr + new String(chunk, 0, count, StandardCharsets.UTF_8);
                stderr = all.substring(Math.max(0, all.length() - MAX_STDERR_LENGTH));
            }
        } catch (IOException e) {
            // The process was killed.
        }
    }

    String command() {
        return command;
    }

    /** Returns the last lines of the command's stderr. */
    List<String> lastStderrLines() {
        try {
            // The final output may only arrive as the process exits.
            boolean _ = stderrReader.join(STDERR_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ShellQuoting.lastLines(stderr, 5);
    }

    @Override
    public InputStream getInputStream() {
        return process.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
        return process.getOutputStream();
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return !process.isAlive();
    }

    /** Does nothing: pipes have no timeout, and callers enforce their own. */
    @Override
    public void setSoTimeout(int timeout) {}

    @Override
    public void close() throws IOException {
        // Process.destroy would also close stderr, and lose the lines that explain a failure.
        process.toHandle().destroy();
        try (InputStream _ = process.getInputStream()) {
            process.getOutputStream().close();
        }
    }
}
