package dev.rappel.engine.platform;

import dev.rappel.engine.text.Failure;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes Rappel's own files atomically, through a temporary file and a rename. Missing directories are created. For a
 * path that a user has named, use {@link OutputFile}.
 */
public final class AtomicFile {

    public static final String PUBLIC = "rw-r--r--";
    public static final String PRIVATE = "rw-------";

    private AtomicFile() {}

    /** Writes a world-readable file. */
    public static void writePublic(Path file, String text) throws Failure {
        writeText(file, text, PUBLIC);
    }

    /** Writes a file that is never readable by anyone but its owner. */
    public static void writeSecret(Path file, String text) throws Failure {
        writeText(file, text, PRIVATE);
    }

    private static void writeText(Path file, String text, String mode) throws Failure {
        try {
            write(file, text.getBytes(StandardCharsets.UTF_8), mode);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + file)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Writes a file with a mode such as {@link #PUBLIC}, for callers that report errors themselves. */
    public static void write(Path file, byte[] content, String mode) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        replace(file, content, mode);
    }

    /** Like {@link #write}, in a directory that exists. */
    static void replace(Path file, byte[] content, String mode) throws IOException {
        Path part = Files.createTempFile(
                file.toAbsolutePath().getParent(),
                "." + file.getFileName(),
                ".part",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE)));
        try {
            // Not a channel, which fails in a thread that has been interrupted.
            try (FileOutputStream out = new FileOutputStream(part.toFile())) {
                out.write(content);
            }
            Files.setPosixFilePermissions(part, PosixFilePermissions.fromString(mode));
            DurableFiles.replace(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
