package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;

/** A command on an SSH session. */
public record SshCommandChannel(Session.Command command) implements CommandChannel {
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(20);

    /** How long a closing channel may still count toward the host's session limit. */
    private static final Duration CLOSE_GRACE = Duration.ofMillis(300);

    /**
     * Starts a command whose output the caller must read. Hosts allow about ten channels, including
     * those still closing, so a refused channel is retried for several seconds, on an additional
     * connection if necessary.
     */
    public static Session.Command open(SshConnection connection, String commandLine)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        long end = start + OPEN_TIMEOUT.toNanos();
        long pause = 5;
        while (true) {
            try {
                return connection
                        .session(System.nanoTime() - start > CLOSE_GRACE.toNanos())
                        .exec(commandLine);
            } catch (OpenFailException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                Thread.sleep(pause);
                pause = Math.min(500, pause * 2);
            } catch (IOException e) {
                throw unlessInterrupted(e);
            } catch (IllegalStateException e) {
                // SSHJ throws this when the connection has just been lost.
                throw new IOException("the connection was lost", e);
            }
        }
    }

    /** Rethrows an interrupt that SSHJ has wrapped in an IOException. */
    private static IOException unlessInterrupted(IOException failure) throws InterruptedException {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InterruptedException) {
                InterruptedException interrupted = new InterruptedException();
                interrupted.initCause(failure);
                throw interrupted;
            }
        }
        return failure;
    }

    @Override
    public InputStream stdout() {
        return command.getInputStream();
    }

    @Override
    public InputStream stderr() {
        return command.getErrorStream();
    }

    @Override
    public Thread.Builder readerThreads() {
        return Threads.perConnection("output");
    }

    @Override
    public long window() {
        return command.getRemoteWinSize();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        command.getOutputStream().write(bytes, offset, length);
        command.getOutputStream().flush();
    }

    @Override
    public void closeInput() throws IOException {
        command.getOutputStream().close();
    }

    @Override
    public boolean isOpen() {
        return command.isOpen();
    }

    @Override
    public void kill() throws IOException {
        for (Signal signal : List.of(Signal.TERM, Signal.KILL)) {
            if (command.isOpen() && !command.isEOF()) {
                command.signal(signal);
            }
        }
    }

    @Override
    public void close() throws IOException {
        command.close();
    }
}
