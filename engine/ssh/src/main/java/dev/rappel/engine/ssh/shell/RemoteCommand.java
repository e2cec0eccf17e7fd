package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.transport.CommandChannel;
import dev.rappel.engine.ssh.transport.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A command running on a host. Separate threads drain stdout and stderr continuously, because over SSH the streams
 * share one flow-control window and an unread stream would block the other.
 */
public final class RemoteCommand {
    /** The maximum number of bytes per write. This also limits how long a write to a closed channel can block. */
    private static final int CHUNK = 128 * 1024;

    /**
     * The maximum number of bytes buffered on a low-latency host. Without this limit, sshd repeatedly grows and
     * copies its buffer up to its 2 MiB window size, which accounted for a third of the time of a large upload.
     */
    private static final long MAX_BUFFERED_BYTES = 1024 * 1024;

    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    private final CommandChannel command;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition dataArrived = lock.newCondition();
    private final PendingBytes out = new PendingBytes();
    private final PendingBytes err = new PendingBytes();
    private volatile boolean broken;
    private volatile boolean discardsOutput;
    private volatile boolean relayed;

    /** The part of the remote window that is left unused, in bytes. */
    private volatile long reservedWindow;

    /** The amount of unconsumed stdout at which reading pauses, in bytes. */
    private volatile long maxPendingOutput = Long.MAX_VALUE;

    private RemoteCommand(CommandChannel command) {
        this.command = command;
    }

    /** Starts a command and buffers its output. */
    static RemoteCommand start(Connection connection, String commandLine) throws IOException, InterruptedException {
        RemoteCommand exec = new RemoteCommand(connection.start(commandLine));
        exec.read(exec.command.stdout(), exec.out);
        exec.read(exec.command.stderr(), exec.err);
        return exec;
    }

    private void read(InputStream stream, PendingBytes into) {
        command.readerThreads().start(() -> {
            byte[] chunk = new byte[8 * 1024];
            try {
                int count;
                while ((count = stream.read(chunk)) >= 0) {
                    append(into, chunk, count);
                    while (isOutputFull() && command.isOpen()) {
                        Thread.sleep(1);
                    }
                }
            } catch (IOException | InterruptedException e) {
                broken = true;
            }
            append(into, chunk, -1);
        });
    }

    private boolean isOutputFull() {
        lock.lock();
        try {
            return out.size() > maxPendingOutput;
        } finally {
            lock.unlock();
        }
    }

    private void append(PendingBytes into, byte[] chunk, int count) {
        lock.lock();
        try {
            if (count < 0) {
                into.end();
            } else if (!discardsOutput) {
                into.add(chunk, count);
            }
            dataArrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** A condition on stdout and stderr, evaluated whenever new data arrives. */
    public interface OutputCondition<T> {
        /** Returns the result, or null to keep waiting. */
        @org.jspecify.annotations.Nullable
        T at(PendingBytes out, PendingBytes err);
    }

    /**
     * Waits until the condition yields a result.
     *
     * @return null on timeout
     */
    public <T> @Nullable T await(OutputCondition<T> condition, long end) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long deadline = end;
            while (true) {
                T found = condition.at(out, err);
                if (found != null) {
                    return found;
                }
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return null;
                }
                if (dataArrived.awaitNanos(left) < -CATCH_UP.toNanos()) {
                    // This process was suspended, and has not read what the command has printed meanwhile.
                    deadline = System.nanoTime() + CATCH_UP.toNanos();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether this is a shell behind a {@link SudoRelay}. */
    boolean isRelayed() {
        return relayed;
    }

    void markRelayed() {
        relayed = true;
    }

    /** Makes the command wait whenever its output arrives faster than it is consumed. */
    void limitPendingOutput() {
        maxPendingOutput = MAX_BUFFERED_BYTES;
    }

    /** Drops all further output, which would otherwise fill the heap until the command has been killed. */
    void discardOutput() {
        discardsOutput = true;
    }

    /** Limits the data buffered on the host to the amount needed to saturate a fast network. */
    public void limitBufferedBytes() {
        reservedWindow = Math.max(0, command.window() - MAX_BUFFERED_BYTES);
    }

    /**
     * Sends data without exceeding the remote window, because a write that blocks inside SSHJ after the command has
     * exited would stall every channel of the connection.
     *
     * @param stall how long the host may go without accepting data
     * @return the number of bytes sent; less than requested if the command stopped reading
     */
    public int send(byte[] bytes, int length, Duration stall) throws InterruptedException {
        int sent = 0;
        long end = System.nanoTime() + stall.toNanos();
        int idle = 0;
        while (sent < length) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (ended()) {
                return sent;
            }
            long window = Math.max(0, command.window() - reservedWindow);
            int chunkSize = (int) Math.min(window, Math.min(CHUNK, length - sent));
            if (chunkSize > 0) {
                try {
                    command.write(bytes, sent, chunkSize);
                } catch (IOException e) {
                    broken = true;
                    return sent;
                }
                sent += chunkSize;
                idle = 0;
                end = System.nanoTime() + stall.toNanos();
            } else if (System.nanoTime() - end > 0) {
                return sent;
            } else {
                Thread.sleep(idle++ < 20 ? 1 : 5);
            }
        }
        return sent;
    }

    /** Whether the command has exited or the connection is closed. */
    public boolean ended() {
        if (broken || !command.isOpen()) {
            return true;
        }
        lock.lock();
        try {
            return out.ended();
        } finally {
            lock.unlock();
        }
    }

    /** Whether the connection was lost. */
    public boolean broken() {
        return broken;
    }

    /** Returns the unconsumed part of stderr or stdout. */
    public String rest(boolean ofErr) {
        lock.lock();
        try {
            return new String((ofErr ? err : out).all(), java.nio.charset.StandardCharsets.UTF_8);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Kills the command asynchronously, because closing the channel of a running command blocks for 30 seconds. No
     * signal is sent once the connection has failed, since killing only the shell would leave child processes that
     * can no longer be found.
     */
    public void abandon() {
        maxPendingOutput = Long.MAX_VALUE;
        Threads.perConnection("close").start(() -> {
            try {
                if (!broken) {
                    command.kill();
                }
                command.close();
            } catch (IOException e) {
                // The channel was closed with the connection.
                broken = true;
            }
        });
    }

    /**
     * Closes the command's stdin.
     *
     * @return whether the command exited within the timeout
     */
    public boolean endInput(Duration timeout) throws InterruptedException {
        try {
            command.closeInput();
        } catch (IOException e) {
            broken = true;
        }
        return await((o, _) -> o.ended() ? true : null, System.nanoTime() + timeout.toNanos()) != null;
    }

    /** Closes stdin and the channel asynchronously, letting the command exit on its own. */
    public void finish() {
        Threads.perConnection("close").start(() -> {
            try {
                command.closeInput();
                command.close();
            } catch (IOException e) {
                broken = true;
            }
        });
    }
}
