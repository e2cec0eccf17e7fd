package dev.rappel.lab.release;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Writes a reproducible archive in etcd's layout: entries are sorted, and owners and timestamps are
 * fixed.
 */
final class ArchiveWriter {
    private static final Instant FIXED_MTIME = Instant.parse("2026-01-01T00:00:00Z");

    private ArchiveWriter() {}

    /**
     * Writes the archive of a release.
     *
     * @param binaries the binaries, keyed by their name in the archive
     * @param readme the archive's {@code README.md}, which states that this is not an official release
     */
    static void write(ReleaseId id, Map<String, Path> binaries, String readme, Path archive) throws IOException {
        GzipParameters gzip = new GzipParameters();
        // The archive stays local, so favour speed over size.
        gzip.setCompressionLevel(Deflater.BEST_SPEED);
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(archive));
                OutputStream packed = new GzipCompressorOutputStream(file, gzip);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(packed)) {
            tar.putArchiveEntry(entry(id.topDirectory() + "/", 0755));
            tar.closeArchiveEntry();
            TarArchiveEntry text = entry(id.topDirectory() + "/README.md", 0644);
            byte[] bytes = readme.getBytes(StandardCharsets.UTF_8);
            text.setSize(bytes.length);
            tar.putArchiveEntry(text);
            tar.write(bytes);
            tar.closeArchiveEntry();
            for (Map.Entry<String, Path> binary : new TreeMap<>(binaries).entrySet()) {
                TarArchiveEntry entry = entry(id.topDirectory() + "/" + binary.getKey(), 0755);
                entry.setSize(Files.size(binary.getValue()));
                tar.putArchiveEntry(entry);
                Files.copy(binary.getValue(), tar);
                tar.closeArchiveEntry();
            }
        }
    }

    private static TarArchiveEntry entry(String name, int mode) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode(mode);
        entry.setIds(0, 0);
        entry.setNames("root", "root");
        entry.setModTime(FileTime.from(FIXED_MTIME));
        return entry;
    }
}
