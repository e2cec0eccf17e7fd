package dev.rappel.engine.fleet;

import dev.rappel.engine.value.DurationText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a fleet run, as byte ranges of one file, so that they work on a volume shared between machines and end
 * with their process. Byte 0 serializes writers, and byte K + 1 is held while shard K runs.
 *
 * <p>Only {@code tryLock} is used, because an interrupt during {@code lock} would close the channel and drop all locks.
 */
final class FleetLocks implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Long enough for another process to finish probing a shard's lock. */
    private static final Duration PROBE_TIME = Duration.ofSeconds(1);

    private final FileChannel channel;

    private FleetLocks(FileChannel channel) {
        this.channel = channel;
    }

    static FleetLocks open(Path directory) throws IOException {
        return new FleetLocks(FileChannel.open(file(directory), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    private static Path file(Path directory) {
        return directory.resolve("locks");
    }

    /** Locks a shard until this is closed. Returns false if another process works on its clusters. */
    boolean claim(Shard shard) throws IOException {
        return acquire(1 + shard.index(), shard.equals(Shard.ALL) ? Shard.MAX_COUNT : 1, PROBE_TIME)
                .isPresent();
    }

    FileLock lockForWriting(Duration timeout) throws IOException {
        return acquire(0, 1, timeout)
                .orElseThrow(
                        () -> new IOException("another process has kept it locked for " + DurationText.print(timeout)));
    }

    /** Waits uninterruptibly, because a run that is being stopped still has to record that. */
    private Optional<FileLock> acquire(long position, long size, Duration timeout) throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        FileLock lock = tryLock(channel, position, size, false);
        while (lock == null && System.nanoTime() - end < 0) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            lock = tryLock(channel, position, size, false);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return Optional.ofNullable(lock);
    }

    private static @Nullable FileLock tryLock(FileChannel channel, long position, long size, boolean shared)
            throws IOException {
        try {
            return channel.tryLock(position, size, shared);
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        }
    }

    /** Returns the shards that are running. A process that holds locks must not call this, or it would lose them. */
    static Set<Integer> runningShards(Path directory, int count) throws IOException {
        Set<Integer> running = new TreeSet<>();
        try (FileChannel probe = FileChannel.open(file(directory), StandardOpenOption.READ)) {
            for (int shard = 0; shard < count; shard++) {
                try (FileLock free = tryLock(probe, 1 + shard, 1, true)) {
                    if (free == null) {
                        running.add(shard);
                    }
                }
            }
        } catch (NoSuchFileException copiedWithoutLocks) {
            return Set.of();
        }
        return Collections.unmodifiableSet(running);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
