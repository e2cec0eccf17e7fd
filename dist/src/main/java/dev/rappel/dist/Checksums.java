package dev.rappel.dist;

import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes a checksum file for {@code sha256sum --check}. */
final class Checksums {
    private Checksums() {}

    static void write(List<Path> files, Path digests) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : files) {
            text.append(Sha256.of(file)).append("  ").append(file.getFileName()).append('\n');
        }
        Files.writeString(digests, text);
    }
}
