package dev.rappel.lab.release;

import dev.rappel.engine.platform.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A sidecar file that records where a stored archive came from.
 *
 * @param sha256 the archive's checksum; the record does not apply to an archive with another
 *     checksum
 */
record OriginFile(ArchiveOrigin origin, String sha256) {
    private static final String SUFFIX = ".origin";

    /** Reads the recorded origin of an archive. */
    static ArchiveOrigin read(Path archive) throws IOException {
        Path file = file(archive);
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            for (ArchiveOrigin.Kind kind : ArchiveOrigin.Kind.values()) {
                if (lines.size() >= 3 && lines.get(0).equals(kind.name())) {
                    return new ArchiveOrigin(kind, lines.get(1));
                }
            }
        }
        return byHand(archive);
    }

    /** Reads the recorded origin, provided that it was recorded for this checksum. */
    static ArchiveOrigin read(Path archive, String sha256) throws IOException {
        Path file = file(archive);
        return Files.exists(file) && Files.readAllLines(file).contains(sha256) ? read(archive) : byHand(archive);
    }

    void write(Path archive) throws IOException {
        String text = String.join("\n", origin.kind().name(), origin.from(), sha256) + "\n";
        AtomicFile.write(file(archive), text.getBytes(StandardCharsets.UTF_8), AtomicFile.PUBLIC);
    }

    private static ArchiveOrigin byHand(Path archive) {
        return new ArchiveOrigin(
                ArchiveOrigin.Kind.BY_HAND, archive.resolveSibling("").toString());
    }

    private static Path file(Path archive) {
        return archive.resolveSibling(archive.getFileName() + SUFFIX);
    }
}
