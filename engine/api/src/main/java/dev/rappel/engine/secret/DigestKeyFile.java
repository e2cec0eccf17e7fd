package dev.rappel.engine.secret;

import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.platform.RandomHex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores the {@link DigestKey} of a state directory. It is created on first use, readable only by its owner. */
public final class DigestKeyFile {
    private static final String NAME = "digest.key";
    private static final int KEY_BYTES = 32;

    private DigestKeyFile() {}

    /** @param former a directory whose key a new file takes over, so that its journals and plans stay usable */
    public static DigestKey in(Path directory, Optional<Path> former) {
        return new DigestKey(() -> read(directory.resolve(NAME), former.map(old -> old.resolve(NAME))));
    }

    /** Returns the keys of the state directories that contain a file, the nearest first. It creates none. */
    public static List<DigestKey> above(Path file) {
        return Stream.iterate(file.toAbsolutePath().getParent(), Objects::nonNull, Path::getParent)
                .filter(directory -> Files.isReadable(directory.resolve(NAME)))
                .map(directory -> in(directory, Optional.empty()))
                .toList();
    }

    /** If the file cannot be written, no journal can be either, and a temporary key serves. */
    private static byte[] read(Path file, Optional<Path> former) {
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
