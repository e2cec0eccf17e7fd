package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.platform.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A child process. A separate thread feeds its stdin, because a write to a full pipe can neither time out nor be
 * interrupted.
 */
final class LocalCommandChannel implements CommandChannel {
    private static final long MAX_QUEUED_BYTES = 1024 * 1024;

    /** The chunks to write; an empty one ends the input. */
    private final BlockingQueue<byte[]> queue = new LinkedBlockingQueue<>();

    private final AtomicLong queuedBytes = new AtomicLong();
    private final Process process;

    private LocalCommandChannel(Process process) {
        this.process = process;
    }

    static LocalCommandChannel of(Process process) {
        LocalCommandChannel channel = new LocalCommandChannel(process);
        Threads.start("local stdin", channel::feed);
        return channel;
    }

    private void feed() {
        try (OutputStream stdin = process.getOutputStream()) {
            for (byte[] chunk = queue.take(); chunk.length > 0; chunk = queue.take()) {
                stdin.write(chunk);
                stdin.flush();
                queuedBytes.addAndGet(-chunk.length);
            }
        } catch (IOException | InterruptedException e) {
            // The process has exited, which its readers report.
            queue.clear();
        }
    }

    Process process() {
        return process;
    }

    @Override
    public InputStream stdout() {
        return process.getInputStream();
    }

    @Override
    public InputStream stderr() {
        return process.getErrorStream();
    }

    /** A virtual thread that reads a pipe would block its carrier. */
    @Override
    public Thread.Builder readerThreads() {
        return Threads.named("local output");
    }

    @Override
    public long window() {
        return MAX_QUEUED_BYTES - queuedBytes.get();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length > 0) {
            queuedBytes.addAndGet(length);
            queue.add(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    @Override
    public void closeInput() {
        queue.add(new byte[0]);
    }

    @Override
    public boolean isOpen() {
        return process.isAlive();
    }

    @Override
    public void kill() {
        process.toHandle().destroy();
        process.toHandle().destroyForcibly();
    }

    @Override
    public void close() {
        closeInput();
    }
}
