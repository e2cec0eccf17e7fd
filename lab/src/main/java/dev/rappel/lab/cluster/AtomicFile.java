package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Writes local files atomically, through a temporary file and a rename. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes a world-readable file. */
    public static void writePublic(Path file, String text) throws Failure {
        save(file, text, "rw-r--r--");
    }

    /** Writes a file that is never readable by anyone but its owner. */
    public static void writeSecret(Path file, String text) throws Failure {
        save(file, text, "rw-------");
    }

    private static void save(Path file, String text, String mode) throws Failure {
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
        FileAttribute<Set<PosixFilePermission>> ownerOnly =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try {
            Path directory = Files.createDirectories(file.toAbsolutePath().getParent());
            Path part = Files.createTempFile(directory, "." + file.getFileName(), ".part", ownerOnly);
            try {
                Files.writeString(part, text);
                Files.setPosixFilePermissions(part, permissions);
                Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + file)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }
}
