package dev.rappel.engine.platform;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Makes files on the control machine survive a power cut. {@code durable.sh} does the same on the hosts. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Flushes a file or a directory with its contents, renames it over the target, and flushes the new name. */
    public static void replace(Path written, Path target) throws IOException {
        try (Stream<Path> entries = Files.walk(written)) {
            for (Path entry : entries.toList()) {
                flushContent(entry);
            }
        }
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
        flushName(target);
    }

    /** Flushes a file that was written in place, and its name. */
    public static void flush(Path file) throws IOException {
        flushContent(file);
        flushName(file);
    }

    /** Flushes the directories that lead to a path, any of which may be new. This also makes a removal durable. */
    public static void flushName(Path path) {
        for (Path directory = path.toAbsolutePath().getParent(); directory != null; directory = directory.getParent()) {
            flushDirectory(directory);
        }
    }

    private static void flushContent(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            flushDirectory(path);
        } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path)) {
            // Not a channel, which fails in a thread that has been interrupted.
            try (FileInputStream file = new FileInputStream(path.toFile())) {
                file.getFD().sync();
            }
        }
    }

    private static void flushDirectory(Path directory) {
        // Only a channel opens a directory, and a pending interrupt would close it.
        boolean interrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (IOException _) {
            // Some file systems cannot flush a directory, and a user may not open every one.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
