package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A file lock that excludes other processes and threads until closed. */
final class InterprocessLock implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final FileChannel channel;

    private InterprocessLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Waits for the lock.
     *
     * @throws Failure if it is not acquired within ten minutes
     */
    static InterprocessLock hold(Path file) throws Failure, InterruptedException {
        try {
            Files.createDirectories(file.getParent());
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            boolean held = false;
            try {
                long limit = System.nanoTime() + TIMEOUT.toNanos();
                while (!held && System.nanoTime() < limit) {
                    held = tryAcquire(channel);
                    if (!held) {
                        TimeUnit.MILLISECONDS.sleep(100);
                    }
                }
            } finally {
                if (!held) {
                    channel.close();
                }
            }
            if (held) {
                return new InterprocessLock(channel);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write to the lab's cache")
                    .why(file + ": " + e.getMessage())
                    .cause(e);
        }
        throw Failure.of(Failure.Kind.FAILED, "timed out waiting for another lab command")
                .why("that command has held the lock " + file + " for " + TIMEOUT.toMinutes() + " minutes");
    }

    private static boolean tryAcquire(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            // Another thread of this process holds it.
            return false;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // Closing releases the lock even if it reports an error.
            return;
        }
    }
}
