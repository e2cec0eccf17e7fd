package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs commands on the control machine, as child processes that inherit Rappel's environment. */
public final class LocalConnection implements Connection {
    private static final Duration EXIT_TIMEOUT = Duration.ofMillis(2500);

    private final SshTarget target;
    private final Path directory;
    private final SudoState sudo;
    private final List<LocalCommandChannel> channels = new ArrayList<>();
    private volatile boolean closed;

    /** @param directory the working directory of commands */
    public LocalConnection(SshTarget target, Path directory, SudoState sudo) {
        this.sudo = sudo;
        this.target = target;
        this.directory = directory;
    }

    @Override
    public SshTarget target() {
        return target;
    }

    @Override
    public SudoState sudo() {
        return sudo;
    }

    @Override
    public String user() {
        return System.getProperty("user.name");
    }

    @Override
    public synchronized CommandChannel start(String commandLine) throws IOException {
        if (closed) {
            throw new IOException("the connection has been closed");
        }
        // Outside Rappel's session, Ctrl-C does not kill a script in the middle of an act.
        LocalCommandChannel channel = LocalCommandChannel.of(new ProcessBuilder("setsid", "/bin/sh", "-c", commandLine)
                .directory(directory.toFile())
                .start());
        channels.removeIf(earlier -> !earlier.isOpen());
        channels.add(channel);
        return channel;
    }

    @Override
    public String commandPrefix() {
        return "";
    }

    @Override
    public boolean hasChangedHostKey() {
        return false;
    }

    @Override
    public boolean isAlive() {
        return !closed;
    }

    @Override
    public boolean hasLowLatency() {
        return true;
    }

    /** Ends the input of all commands, and waits briefly for them to exit. */
    @Override
    public synchronized void close() {
        closed = true;
        channels.forEach(LocalCommandChannel::closeInput);
        long end = System.nanoTime() + EXIT_TIMEOUT.toNanos();
        try {
            for (LocalCommandChannel channel : channels) {
                boolean _ = channel.process().waitFor(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
