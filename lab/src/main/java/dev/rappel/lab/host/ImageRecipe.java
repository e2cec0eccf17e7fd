package dev.rappel.lab.host;

import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** The files from which the host image is built, and the content hash that is used as its tag. */
final class ImageRecipe {
    private static final List<String> FILES = List.of("Dockerfile", "setup.sh", "init");

    private ImageRecipe() {}

    /**
     * Returns the first twelve hexadecimal digits of the SHA-256 of the files, so that any change to the files
     * results in a new image tag.
     */
    static String hash() {
        MessageDigest sha = Sha256.newDigest();
        for (String file : FILES) {
            sha.update(file.getBytes(StandardCharsets.UTF_8));
            sha.update(read(file));
        }
        return HexFormat.of().formatHex(sha.digest()).substring(0, 12);
    }

    /** Writes the files to a directory that serves as the {@code docker build} context. */
    static void layInto(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (String file : FILES) {
            Files.write(directory.resolve(file), read(file));
        }
    }

    private static byte[] read(String file) {
        try (InputStream in = ImageRecipe.class.getResourceAsStream("image/" + file)) {
            if (in == null) {
                throw new IllegalStateException("the lab was built without image/" + file);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
