package dev.rappel.lab.process;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A file lock that excludes other processes and threads until closed. The kernel releases it if the process dies. The
 * file is never deleted, because deletion would race with other processes acquiring the lock.
 */
public final class InterprocessLock implements AutoCloseable {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final FileChannel channel;

    private InterprocessLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Waits up to ten minutes for a lock in the lab's cache. */
    public static InterprocessLock hold(Path file) throws Failure, InterruptedException {
        try {
            return acquire(
                    file,
                    DEFAULT_TIMEOUT,
                    _ -> {},
                    holder -> Failure.of(Failure.Kind.FAILED, "timed out waiting for another lab command")
                            .why("process %s has held the lock %s for %d minutes"
                                    .formatted(holder, file, DEFAULT_TIMEOUT.toMinutes())));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write to the lab's cache")
                    .why(file + ": " + e.getMessage())
                    .cause(e);
        }
    }

    /**
     * Waits for a lock.
     *
     * @param onBusy receives the holder's PID after each failed attempt
     * @param onTimeout creates the failure from the holder's PID
     */
    public static InterprocessLock acquire(
            Path file, Duration timeout, Consumer<String> onBusy, Function<String, Failure> onTimeout)
            throws IOException, Failure, InterruptedException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        InterprocessLock lock = new InterprocessLock(
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        try {
            long start = System.nanoTime();
            while (!lock.tryAcquire()) {
                onBusy.accept(lock.holder());
                if (System.nanoTime() - start >= timeout.toNanos()) {
                    throw onTimeout.apply(lock.holder());
                }
                Thread.sleep(POLL_INTERVAL);
            }
            lock.recordHolder();
            return lock;
        } catch (IOException | Failure | InterruptedException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private boolean tryAcquire() throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldByAnotherThread) {
            return false;
        }
    }

    private void recordHolder() throws ClosedChannelException {
        try {
            channel.truncate(0)
                    .write(
                            StandardCharsets.US_ASCII.encode(
                                    Long.toString(ProcessHandle.current().pid())),
                            0);
        } catch (ClosedChannelException lostLock) {
            throw lostLock;
        } catch (IOException _) {
            // The PID is only for messages, and `lab down` must work on a full disk.
        }
    }

    private String holder() throws IOException {
        ByteBuffer text = ByteBuffer.allocate(20);
        channel.read(text, 0);
        String pid = StandardCharsets.US_ASCII.decode(text.flip()).toString();
        return pid.matches("\\d+") ? pid : "?";
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException _) {
            // The kernel releases the lock regardless.
        }
    }
}
