package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.SignOnOutput;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/** Adapts a {@code ProxyCommand} (see ssh_config(5)) to the socket that SSHJ expects. */
final class ProxyCommand extends Socket {

    private static final Duration STDERR_TIMEOUT = Duration.ofMillis(500);

    private final String command;
    private final Process process;
    private final SignOnOutput stderr;
    private final Thread stderrReader;

    private ProxyCommand(String command, Process process, SignOnOutput stderr) {
        this.stderr = stderr;
        this.command = command;
        this.process = process;
        this.stderrReader = Threads.start("ProxyCommand stderr", () -> stderr.read(process.getErrorStream()));
    }

    /** Starts the command in the user's shell, as ssh does. */
    static ProxyCommand start(String command, LocalUserAndHost local, SignOnOutput stderr) throws IOException {
        String shell = local.variable("SHELL").filter(s -> !s.isEmpty()).orElse("/bin/sh");
        // The terminal signals the whole process group, but a run needs its connections to stop safely.
        List<String> shielded =
                List.of("/bin/sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh", shell, "-c", "exec " + command);
        return new ProxyCommand(command, LocalPaths.process(shielded).start(), stderr);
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
        return stderr.last(5);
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
