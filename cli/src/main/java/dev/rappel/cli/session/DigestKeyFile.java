package dev.rappel.cli.session;

import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.RandomHex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;

/** Stores the key of the digests in journals and plans. It is created on first use, readable only by its owner. */
final class DigestKeyFile {
    private static final int KEY_BYTES = 32;

    private DigestKeyFile() {}

    /**
     * Returns the key in a file. If that cannot be written, no journal can be either, and a temporary key serves.
     *
     * @param former the key that a new file takes over if it exists, so that its journals and plans stay usable
     */
    static byte[] read(Path file, Optional<Path> former) {
        try {
            if (!Files.exists(file)) {
                create(
                        file,
                        former.filter(Files::isReadable).isPresent()
                                ? Files.readAllBytes(former.get())
                                : RandomHex.of(KEY_BYTES).getBytes(StandardCharsets.US_ASCII));
            }
            byte[] key = Files.readAllBytes(file);
            return key.length == 0 ? RandomHex.of(KEY_BYTES).getBytes(StandardCharsets.US_ASCII) : key;
        } catch (IOException e) {
            return RandomHex.of(KEY_BYTES).getBytes(StandardCharsets.US_ASCII);
        }
    }

    private static void create(Path file, byte[] key) throws IOException {
        Path directory = Files.createDirectories(
                Objects.requireNonNull(file.toAbsolutePath().getParent()));
        Path temporary = Files.createTempFile(directory, ".digest", ".key");
        try {
            Files.write(temporary, key, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            publish(temporary, file);
            DurableFiles.flushName(file);
        } catch (FileAlreadyExistsException raced) {
            // Another process was first; all use its key.
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Unlike a rename, a hard link never replaces an existing key. Some file systems have none. */
    private static void publish(Path temporary, Path file) throws IOException {
        try {
            Files.createLink(file, temporary);
        } catch (IOException | UnsupportedOperationException e) {
            Files.move(temporary, file);
        }
    }
}
