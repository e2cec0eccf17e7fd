package dev.rappel.rehearsal;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.Failure;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/**
 * Streams a bundle to a file with mode 0600. The file appears only when {@link #finish} succeeds. Until then it
 * is a hidden partial file, which is locked for as long as its writer lives. Not thread-safe.
 */
public final class BundleWriter implements AutoCloseable {
    private static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;

    private static final String PARTIAL_SUFFIX = ".part";

    private final Path target;
    private final Path partial;
    private final RandomAccessFile file;
    private final Map<String, Blob> blobs = new HashMap<>();

    /** The end of the last complete entry. */
    private long end;

    /** Produces content of unknown length. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException, Failure, InterruptedException;
    }

    private BundleWriter(Path target, Path partial) throws IOException {
        this.target = target;
        this.partial = partial;
        this.file = new RandomAccessFile(partial.toFile(), "rw");
        try {
            // Before the header, which marks the file as one that may be removed if it is not locked.
            var _ = file.getChannel().tryLock();
        } catch (IOException _) {
            // On a file system without locks, no partial file is taken for abandoned either.
        }
        byte[] version = BundleFormat.VERSION.getBytes(StandardCharsets.US_ASCII);
        file.seek(BLOCK);
        file.write(version);
        commit(BundleFormat.VERSION_ENTRY, version.length);
    }

    public static BundleWriter create(Path target) throws Failure {
        Path absolute = target.toAbsolutePath();
        try {
            return new BundleWriter(
                    absolute,
                    Files.createTempFile(
                            absolute.resolveSibling("."),
                            "." + absolute.getFileName(),
                            PARTIAL_SUFFIX,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
        } catch (IOException e) {
            throw unwritable(absolute, e);
        }
    }

    /** Deletes the partial bundles that killed captures have left in a directory, as far as this user may. */
    public static void deleteAbandoned(Path directory) {
        try (DirectoryStream<Path> partials = Files.newDirectoryStream(directory, ".*[0-9]" + PARTIAL_SUFFIX)) {
            partials.forEach(BundleWriter::deleteIfAbandoned);
        } catch (IOException | DirectoryIteratorException _) {
            // The capture reports a directory that it cannot use.
        }
    }

    private static void deleteIfAbandoned(Path partial) {
        try {
            if (Files.size(partial) >= BLOCK && Bundle.isBundle(partial)) {
                try (FileChannel channel =
                        FileChannel.open(partial, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                    if (channel.tryLock() != null) {
                        Files.delete(partial);
                    }
                }
            }
        } catch (IOException | OverlappingFileLockException _) {
            // It is in use, gone, or another user's.
        }
    }

    /** Returns the blob with this checksum if it is already stored, so that it need not be transferred again. */
    public Optional<Blob> find(String sha256) {
        return Optional.ofNullable(blobs.get(sha256));
    }

    public Blob add(byte[] content) throws Failure, InterruptedException {
        return add(out -> out.write(content));
    }

    /** Stores content, once however often it is added. If it fails, the bundle remains as it was. */
    public Blob add(Content content) throws Failure, InterruptedException {
        try {
            Blob blob = append(content);
            if (!blobs.containsKey(blob.sha256())) {
                commit(BundleFormat.BLOB_PREFIX + blob.sha256(), blob.size());
                blobs.put(blob.sha256(), blob);
            }
            return blob;
        } catch (IOException e) {
            throw unwritable(target, e);
        }
    }

    /** Writes the manifest and moves the bundle into place, replacing any file there. */
    public void finish(Manifest manifest) throws Failure, InterruptedException {
        if (!blobs.values().containsAll(manifest.blobs())) {
            throw new IllegalArgumentException("the manifest refers to content that was not added");
        }
        try {
            Blob json = append(out -> out.write(ManifestJson.write(manifest)));
            commit(BundleFormat.MANIFEST_PREFIX + json.sha256(), json.size());
            file.write(new byte[2 * BLOCK]);
            DurableFiles.replace(partial, target);
        } catch (IOException e) {
            throw unwritable(target, e);
        }
    }

    /** Deletes the bundle unless it was finished. */
    @Override
    public void close() throws Failure {
        try (file) {
            Files.deleteIfExists(partial);
        } catch (IOException e) {
            throw unwritable(target, e);
        }
    }

    /** Writes content after the last entry, leaving room for the header, which needs its size and checksum. */
    private Blob append(Content content) throws IOException, Failure, InterruptedException {
        file.setLength(end + BLOCK);
        file.seek(end + BLOCK);
        MessageDigest digest = Sha256.newDigest();
        try (OutputStream out = new BufferedOutputStream(new DigestOutputStream(new Appender(), digest), 1 << 16)) {
            content.writeTo(out);
        }
        return new Blob(BundleFormat.hex(digest), file.length() - end - BLOCK);
    }

    private void commit(String name, long size) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(size);
        entry.setMode(0100600);
        byte[] header = new byte[BLOCK];
        // Star mode encodes sizes of 8 GiB and more.
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(StandardCharsets.US_ASCII), true);
        file.write(new byte[Math.floorMod(-size, BLOCK)]);
        long next = file.getFilePointer();
        file.seek(end);
        file.write(header);
        file.seek(next);
        end = next;
    }

    private static Failure unwritable(Path target, IOException e) {
        return Failure.of(Failure.Kind.FAILED, "cannot write the bundle " + target)
                .why(e.toString())
                .help("check that the directory exists, is writable and has room for the database")
                .cause(e);
    }

    /** Writes at the file's position. Closing it leaves the file open. */
    private final class Appender extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            file.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            file.write(bytes, offset, length);
        }
    }
}
