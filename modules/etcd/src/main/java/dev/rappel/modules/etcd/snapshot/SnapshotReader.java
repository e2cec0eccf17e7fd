package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * Opens the snapshots that a command restores from, and caches the results. A gzip file is
 * decompressed into a private file that is deleted when the command exits, so hosts need no gzip.
 * Thread-safe.
 */
public final class SnapshotReader {
    private static final String GZIP_MAGIC = "1f8b";
    private static final int MAGIC_LENGTH = 4;

    /** Decompression commands for recognized but unsupported formats, by magic number. */
    private static final Map<String, String> DECOMPRESSORS = Map.of(
            "28b52ffd",
            "zstd -d",
            "fd377a58",
            "xz -dk",
            "425a68",
            "bzip2 -dk",
            "504b0304",
            "unzip",
            "04224d18",
            "lz4 -d");

    private final Path directory;
    private final Map<FileContent.Local, SnapshotSummary> opened = new HashMap<>();

    /**
     * Creates a reader.
     *
     * @param directory where decompressed copies are stored; created when needed
     */
    public SnapshotReader(Path directory) {
        this.directory = directory;
    }

    /**
     * Verifies and reads a snapshot or a copy of a member's database.
     *
     * @throws Failure of kind FAILED if the file is unreadable or corrupt
     */
    public synchronized SnapshotSummary open(FileContent.Local file) throws Failure {
        SnapshotSummary summary = opened.get(file);
        if (summary == null) {
            try {
                summary = SnapshotSummary.of(file.file(), uncompressed(file));
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.FAILED, "cannot read the snapshot " + file.file())
                        .why(String.valueOf(e.getMessage()));
            }
            opened.put(file, summary);
        }
        return summary;
    }

    private FileContent.Local uncompressed(FileContent.Local file) throws IOException, Failure {
        String magic;
        try (InputStream in = Files.newInputStream(file.file())) {
            magic = HexFormat.of().formatHex(in.readNBytes(MAGIC_LENGTH));
        }
        for (Map.Entry<String, String> format : DECOMPRESSORS.entrySet()) {
            if (magic.startsWith(format.getKey())) {
                throw Failure.of(Failure.Kind.FAILED, "cannot read the snapshot " + file.file())
                        .why("it is compressed in a format other than gzip")
                        .help("decompress it first, with " + format.getValue());
            }
        }
        return magic.startsWith(GZIP_MAGIC) ? gunzip(file.file()) : file;
    }

    private FileContent.Local gunzip(Path file) throws IOException, Failure {
        Path copy;
        try {
            Files.createDirectories(directory);
            deleteAbandonedCopies();
            // A temporary file is readable by its owner only.
            copy = Files.createTempFile(directory, ProcessHandle.current().pid() + "-", ".db");
        } catch (IOException e) {
            throw UserCacheDirectory.unusable(directory, e);
        }
        copy.toFile().deleteOnExit();
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = new GZIPInputStream(raw, 1 << 16)) {
            UserCacheDirectory.write(in, copy, directory);
        } catch (IOException e) {
            throw new IOException("cannot decompress it: " + e.getMessage(), e);
        }
        return new FileContent.Local(copy, Sha256.of(copy), Files.size(copy));
    }

    /** Deletes copies left behind by killed commands. */
    private void deleteAbandonedCopies() throws IOException {
        try (DirectoryStream<Path> copies = Files.newDirectoryStream(directory)) {
            for (Path copy : copies) {
                String pid = String.valueOf(copy.getFileName()).split("-", 2)[0];
                if (pid.matches("[0-9]{1,9}")
                        && ProcessHandle.of(Long.parseLong(pid)).isEmpty()) {
                    Files.deleteIfExists(copy);
                }
            }
        }
    }
}
