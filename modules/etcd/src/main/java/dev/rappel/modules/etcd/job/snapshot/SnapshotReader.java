package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.RemotePath;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.UserCacheDirectory;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    private final Map<RemotePath, FileContent.Local> downloaded = new HashMap<>();
    private final Map<Path, FileContent.Local> written = new HashMap<>();

    /**
     * Creates a reader.
     *
     * @param directory where downloaded and decompressed copies are stored; created when needed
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

    /** Like {@link #open(FileContent.Local)}, for a file that a task has written, and that never changes. */
    public synchronized SnapshotSummary open(Path file) throws Failure {
        FileContent.Local content = written.get(file);
        if (content == null) {
            try {
                content = new FileContent.Local(file, Sha256.of(file), Files.size(file));
            } catch (IOException e) {
                throw Failure.of(Failure.Kind.FAILED, "cannot read the snapshot " + file)
                        .because(e);
            }
            written.put(file, content);
        }
        return open(content);
    }

    /** Downloads a snapshot and its metadata, and opens it like a local one. */
    public synchronized SnapshotSummary open(RemotePath file, Duration timeout) throws Failure, InterruptedException {
        FileContent.Local copy = downloaded.get(file);
        if (copy == null) {
            copy = download(file, new Rclone(timeout));
            downloaded.put(file, copy);
        }
        try {
            return open(copy);
        } catch (Failure corrupt) {
            throw corrupt.what("cannot use the snapshot " + file).help("choose another one: " + listCommand(file));
        }
    }

    private FileContent.Local download(RemotePath file, Rclone rclone) throws Failure, InterruptedException {
        Set<String> names;
        try {
            names = new HashSet<>(rclone.sizes(file.parent()).keySet());
        } catch (Failure failure) {
            throw failure.what(file + " is no local file, and " + failure.what());
        }
        if (!names.contains(file.name())) {
            throw Failure.of(Failure.Kind.INVALID, "there is no file " + file + ", here or on that remote")
                    .help("list the snapshots: " + listCommand(file)
                            + "\nwith a wrong password, a crypt remote lists nothing");
        }
        names.retainAll(List.of(
                file.name(),
                SnapshotMetadataFile.nameFor(file.name()),
                SnapshotMetadataFile.nameFor(file.name().replaceFirst("\\.gz$", ""))));
        try {
            Path copies = privateDirectory();
            names.forEach(name -> copies.resolve(name).toFile().deleteOnExit());
            rclone.download(file.parent(), names, copies);
            Path copy = copies.resolve(file.name());
            return new FileContent.Local(copy, Sha256.of(copy), Files.size(copy));
        } catch (IOException e) {
            throw UserCacheDirectory.unusable(directory, e);
        }
    }

    private static String listCommand(RemotePath file) {
        return "rclone lsl " + ShellWords.quote(file.parent().toString());
    }

    /** Creates a directory that only its owner can read, and that is deleted on exit if it is empty by then. */
    private Path privateDirectory() throws IOException {
        Files.createDirectories(directory);
        deleteAbandonedCopies();
        Path created =
                Files.createTempDirectory(directory, ProcessHandle.current().pid() + "-");
        created.toFile().deleteOnExit();
        return created;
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
            copy = Files.createTempFile(privateDirectory(), "", ".db");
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
                    DirectoryDeleter.delete(copy);
                }
            }
        }
    }
}
