package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts local file system errors to failures. */
final class DiskErrorExplainer {
    private static final String DISK_FULL_HELP = "free up space, or use another disk with RAPPEL_CACHE=/some/directory";

    private DiskErrorExplainer() {}

    /**
     * Returns the failure for an error during an operation ("unpacking …") on a path.
     *
     * @throws InterruptedException if the error was caused by an interrupt
     */
    static Failure of(String operation, Path path, IOException e) throws InterruptedException {
        if (e instanceof ClosedByInterruptException || e instanceof FileLockInterruptionException) {
            // This is how Ctrl-C surfaces in a thread that is blocked on I/O.
            Thread.interrupted();
            throw new InterruptedException();
        }
        return uninterrupted(operation, path, e);
    }

    /** Like {@link #of}, for errors that cannot be caused by an interrupt. */
    static Failure uninterrupted(String operation, Path path, IOException e) {
        if (isFull(String.valueOf(e.getMessage()))) {
            return full(operation, path).cause(e);
        }
        Failure failure = Failure.of(Failure.Kind.FAILED, operation + " failed").cause(e);
        return switch (e) {
            case AccessDeniedException denied ->
                failure.why("permission denied: " + denied.getFile())
                        .help("check its owner and mode, or set RAPPEL_CACHE=/some/directory");
            case NoSuchFileException missing -> failure.why(missing.getFile() + " no longer exists");
            case FileSystemException known -> failure.why(String.valueOf(known.getMessage()));
            default -> failure.why(String.valueOf(e.getMessage()));
        };
    }

    /** Returns a disk-full failure if a command's last output lines indicate one. */
    static Optional<Failure> in(List<String> lines, String operation, Path path) {
        return lines.stream().anyMatch(DiskErrorExplainer::isFull)
                ? Optional.of(full(operation, path))
                : Optional.empty();
    }

    private static Failure full(String operation, Path path) {
        return Failure.of(Failure.Kind.FAILED, operation + " failed")
                .why("no space left on the file system of " + path)
                .help(DISK_FULL_HELP);
    }

    private static boolean isFull(String message) {
        String text = message.toLowerCase(Locale.ROOT);
        return text.contains("no space left on device") || text.contains("quota exceeded");
    }
}
