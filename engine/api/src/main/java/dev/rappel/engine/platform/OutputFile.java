package dev.rappel.engine.platform;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A path that a user has named for output. Symbolic links are followed and kept. A character device, a pipe and an open
 * file descriptor such as {@code /dev/stdout} are streams: they are written to, and never replaced or truncated.
 * Anything else that is not a regular file is refused.
 */
public final class OutputFile {
    private static final int TYPE_MASK = 0170000;
    private static final int PIPE = 0010000;
    private static final int CHARACTER_DEVICE = 0020000;
    private static final int DIRECTORY = 0040000;
    private static final int BLOCK_DEVICE = 0060000;
    private static final int REGULAR = 0100000;

    /** Linux's limit. */
    private static final int MAX_LINKS = 40;

    private static final Pattern DESCRIPTOR = Pattern.compile("/(?:dev|proc/\\d+(?:/task/\\d+)?)/fd/\\d+");

    /** Java cannot open a pipe without blocking. An open that takes this long has found no reader. */
    private static final Duration PIPE_OPEN_TIMEOUT = Duration.ofSeconds(3);

    private final Path target;
    private final int type;

    private OutputFile(Path target, int type) {
        this.target = target;
        this.type = type;
    }

    /** @throws IOException if the path is a directory, a block device, a socket or a descriptor that is not writable */
    public static OutputFile of(Path named) throws IOException {
        // First, so that the kernel can refuse a link that another user has planted in /tmp (fs.protected_symlinks).
        int type = typeOf(named);
        Path target = followLinks(named.toAbsolutePath());
        if (isDescriptor(target)) {
            // A descriptor that the shell has not opened may be one of the JVM's, such as that of a jar.
            if (!Files.exists(target)
                    || !Files.getPosixFilePermissions(target, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)) {
                throw refusal(named, "the file descriptor is not open for writing");
            }
        } else if (type != REGULAR && type != PIPE && type != CHARACTER_DEVICE) {
            throw refusal(
                    named,
                    "it is a " + (type == DIRECTORY ? "directory" : type == BLOCK_DEVICE ? "block device" : "socket"));
        }
        return new OutputFile(target, type);
    }

    /** Whether the path names the standard output of this process. */
    public static boolean isStandardOutput(Path named) {
        try {
            return of(named).isOwnDescriptor(1);
        } catch (IOException reportedByTheWrite) {
            return false;
        }
    }

    private static int typeOf(Path path) throws IOException {
        try {
            return (Integer) Files.getAttribute(path, "unix:mode") & TYPE_MASK;
        } catch (NoSuchFileException toBeCreated) {
            return REGULAR;
        }
    }

    /** Unlike {@link Path#toRealPath}, accepts a link to a missing file, and stops at a file descriptor. */
    private static Path followLinks(Path named) throws IOException {
        Path path = named;
        for (int links = 0; links <= MAX_LINKS; links++) {
            Path directory = path.getParent();
            if (directory != null && Files.isDirectory(directory)) {
                path = directory.toRealPath().resolve(String.valueOf(path.getFileName()));
            }
            if (isDescriptor(path) || !Files.isSymbolicLink(path)) {
                return path;
            }
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        throw refusal(named, "too many levels of symbolic links");
    }

    private static boolean isDescriptor(Path path) {
        return DESCRIPTOR.matcher(path.toString()).matches();
    }

    private boolean isOwnDescriptor(int number) {
        return target.equals(Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + number))
                || target.equals(Path.of("/dev/fd/" + number));
    }

    /** Returns the regular file behind all links, which need not exist yet; empty for a stream. */
    public Optional<Path> regularFile() {
        return Optional.of(target).filter(_ -> type == REGULAR && !isDescriptor(target));
    }

    /** Writes to a stream, or atomically replaces a regular file with one of this mode. */
    public void replace(byte[] content, String mode) throws IOException {
        if (regularFile().isPresent()) {
            AtomicFile.replace(target, content, mode);
        } else {
            overwrite(content, mode);
        }
    }

    /** Writes to a stream, or into a regular file. An existing one keeps its owner and mode. */
    public void overwrite(byte[] content, String mode) throws IOException {
        if (regularFile().isPresent() && !Files.exists(target)) {
            Files.createFile(target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)));
        }
        try (OutputStream out = regularFile().isPresent() ? Files.newOutputStream(target) : openStream()) {
            out.write(content);
        }
        if (regularFile().isPresent()) {
            DurableFiles.flush(target);
        }
    }

    /** Opens what is not a {@link #regularFile}. */
    public OutputStream openStream() throws IOException {
        if (isOwnDescriptor(1) || isOwnDescriptor(2)) {
            // Reopening would fail for journald's socket, and would not share the offset of a redirected file.
            return new FileOutputStream(isOwnDescriptor(1) ? FileDescriptor.out : FileDescriptor.err) {
                @Override
                public void close() {
                    // The command still prints to it.
                }
            };
        }
        return type == PIPE ? openPipe() : new FileOutputStream(target.toFile(), true);
    }

    private OutputStream openPipe() throws IOException {
        CompletableFuture<OutputStream> opened = new CompletableFuture<>();
        Threads.start("open-pipe", () -> {
            try {
                OutputStream out = new FileOutputStream(target.toFile(), true);
                if (!opened.complete(out)) {
                    out.close();
                }
            } catch (IOException e) {
                opened.completeExceptionally(e);
            }
        });
        try {
            // Not interruptible: a command that has been stopped still writes its metrics.
            return opened.orTimeout(PIPE_OPEN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : refusal(target, "no process is reading from the pipe; start the reader first");
        }
    }

    private static IOException refusal(Path path, String reason) {
        return new FileSystemException(path.toString(), null, reason);
    }

    /** Explains a failed write. The exception's own message is often just a path. */
    public static String reason(Path named, IOException e) {
        Path directory = named.getParent();
        return switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _
            when directory != null && !Files.exists(directory) -> directory + " does not exist";
            // The path is a link into a directory that is missing.
            case NoSuchFileException _ -> "its directory does not exist";
            case FileSystemException refused when refused.getReason() != null -> String.valueOf(refused.getReason());
            default -> String.valueOf(e.getMessage());
        };
    }
}
