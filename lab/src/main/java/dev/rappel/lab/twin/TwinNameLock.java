package dev.rappel.lab.twin;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reserves a lab's name for one rehearsal. The lock ends with its process, which distinguishes a twin that is in use
 * from one that was left behind.
 */
public final class TwinNameLock implements AutoCloseable {
    private final FileChannel channel;

    private TwinNameLock(FileChannel channel) {
        this.channel = channel;
    }

    /** @throws Failure REFUSED if another rehearsal has the name */
    static TwinNameLock acquire(CacheDirectory cache, String lab) throws Failure {
        LabHosts.checkName(lab);
        Path file = cache.twinLocks().resolve(lab);
        try {
            Files.createDirectories(cache.twinLocks());
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel)) {
                return new TwinNameLock(channel);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot lock " + file)
                    .why(e.toString())
                    .help("choose another directory with RAPPEL_CACHE=DIR")
                    .cause(e);
        }
        throw Failure.of(Failure.Kind.REFUSED, "another rehearsal is running with the twin " + lab)
                .help("wait until it has ended, or give this one a twin of its own with --name LAB");
    }

    /** Closes the channel unless it gets the lock. */
    private static boolean tryLock(FileChannel channel) throws IOException {
        boolean locked = false;
        try {
            locked = channel.tryLock() != null;
            return locked;
        } catch (OverlappingFileLockException _) {
            return false;
        } finally {
            if (!locked) {
                channel.close();
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
