package dev.rappel.engine.platform;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Makes files on the control machine survive a power cut. {@code durable.sh} does the same on the hosts. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Flushes a file, renames it over the target, and flushes the new name. A directory's files must be flushed already. */
    public static void replace(Path written, Path target) throws IOException {
        if (Files.isRegularFile(written, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(written)) {
            // Not a channel, which fails in a thread that has been interrupted.
            try (FileInputStream file = new FileInputStream(written.toFile())) {
                file.getFD().sync();
            }
        }
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
        flushName(target);
    }

    /** Flushes the directories that lead to a path, any of which may be new. */
    public static void flushName(Path path) {
        // Only a channel opens a directory, and a pending interrupt would close it.
        boolean interrupted = Thread.interrupted();
        for (Path directory = path.toAbsolutePath().getParent(); directory != null; directory = directory.getParent()) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            } catch (IOException _) {
                // Some file systems cannot flush a directory, and a user may not open every one.
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
