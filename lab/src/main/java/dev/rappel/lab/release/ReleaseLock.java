package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An exclusive lock, across processes and threads, for adding one release to a store. The kernel releases the lock if
 * the process dies. The lock file is never deleted, because deletion would race with other processes acquiring the
 * lock.
 */
final class ReleaseLock implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final FileChannel file;

    private ReleaseLock(FileChannel file) {
        this.file = file;
    }

    /** Acquires the lock, reporting progress while waiting. */
    static ReleaseLock take(Path path, ReleaseId id, Duration timeout, ProgressListener.Step step)
            throws Failure, InterruptedException {
        FileChannel file;
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("locking " + path, path, e);
        }
        boolean acquired = false;
        try {
            long limit = System.nanoTime() + timeout.toNanos();
            while (attempt(file).isEmpty()) {
                step.now("another rappel (process " + holder(file) + ") is fetching this release; waiting");
                if (System.nanoTime() > limit) {
                    throw Failure.of(Failure.Kind.REFUSED, "timed out waiting for " + id)
                            .why("process %s has been fetching this release for more than %d s"
                                    .formatted(holder(file), timeout.toSeconds()))
                            .help("check or stop that process, then try again");
                }
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            }
            acquired = true;
            file.truncate(0);
            file.write(
                    ByteBuffer.wrap(Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)),
                    0);
            return new ReleaseLock(file);
        } catch (IOException e) {
            acquired = false;
            throw DiskErrorExplainer.of("locking " + path, path, e);
        } finally {
            if (!acquired) {
                closeQuietly(file);
            }
        }
    }

    private static Optional<FileLock> attempt(FileChannel file) throws IOException {
        try {
            return Optional.ofNullable(file.tryLock());
        } catch (OverlappingFileLockException e) {
            // Another thread of this process holds it.
            return Optional.empty();
        }
    }

    private static String holder(FileChannel file) {
        try {
            ByteBuffer text = ByteBuffer.allocate(20);
            file.read(text, 0);
            String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII);
            return pid.matches("\\d+") ? pid : "?";
        } catch (IOException e) {
            return "?";
        }
    }

    private static void closeQuietly(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            // No data can be lost, and the kernel releases the lock regardless.
            return;
        }
    }

    @Override
    public void close() {
        closeQuietly(file);
    }
}
