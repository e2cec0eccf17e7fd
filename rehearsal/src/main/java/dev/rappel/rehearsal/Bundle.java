package dev.rappel.rehearsal;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * A bundle on disk. It is untrusted: entry names are never used as paths, nothing is decompressed, and content is
 * checked against its checksum whenever it is read. Thread-safe; holds no open file.
 */
public final class Bundle {
    private static final int BLOCK = TarConstants.DEFAULT_RCDSIZE;

    private final Path path;
    private final Map<Blob, Long> offsets;
    private final Manifest manifest;

    private Bundle(Path path, Map<Blob, Long> offsets, Manifest manifest) {
        this.path = path;
        this.offsets = Map.copyOf(offsets);
        this.manifest = manifest;
    }

    /**
     * Reads the manifest and checks that all content is present.
     *
     * @throws Failure USAGE if the file is not a bundle of a supported version, INVALID if it is truncated or damaged
     */
    public static Bundle open(Path path) throws Failure {
        if (!Files.isRegularFile(path)) {
            throw Failure.of(Failure.Kind.USAGE, "there is no bundle at " + path)
                    .help("create one with rappel rehearse --capture FILE -i INVENTORY");
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            checkVersion(path, file);
            return index(path, file);
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(path, e);
        }
    }

    /** Whether the file is a bundle, even a truncated or damaged one, or one of another format version. */
    public static boolean isBundle(Path path) {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            return BundleFormat.isStartOfBundle(in.readNBytes(BLOCK));
        } catch (IOException _) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    public Manifest manifest() {
        return manifest;
    }

    /**
     * Streams content to {@code out}.
     *
     * @throws Failure if the content does not match its checksum; part of it has been written by then
     * @throws IOException if the bundle cannot be read or {@code out} cannot be written
     */
    public void copy(Blob blob, OutputStream out) throws Failure, IOException {
        Long offset = offsets.get(blob);
        if (offset == null) {
            throw new IllegalArgumentException("not in the bundle: " + blob);
        }
        copy(path, offset, blob, out);
    }

    private static void copy(Path path, long offset, Blob blob, OutputStream out) throws Failure, IOException {
        MessageDigest digest = Sha256.newDigest();
        byte[] buffer = new byte[1 << 16];
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(offset);
            for (long left = blob.size(); left > 0; left -= buffer.length) {
                int length = (int) Math.min(left, buffer.length);
                file.readFully(buffer, 0, length);
                digest.update(buffer, 0, length);
                out.write(buffer, 0, length);
            }
        }
        if (!BundleFormat.hex(digest).equals(blob.sha256())) {
            throw damaged(path, new IOException("checksum mismatch in entry " + blob.sha256()));
        }
    }

    private static void checkVersion(Path path, RandomAccessFile file) throws IOException, Failure {
        if (!isBundle(path)) {
            throw Failure.of(Failure.Kind.USAGE, path + " is not a bundle")
                    .help("create one with rappel rehearse --capture FILE -i INVENTORY");
        }
        byte[] start = new byte[2 * BLOCK];
        file.readFully(start);
        String version = new String(start, BLOCK, 8, StandardCharsets.US_ASCII).replaceAll("\\P{Graph}", "");
        if (!version.equals(BundleFormat.VERSION) && !version.equals(FirstBundleFormat.VERSION)) {
            throw Failure.of(Failure.Kind.USAGE, "the bundle %s has format version %s".formatted(path, version))
                    .why("this Rappel reads versions up to " + BundleFormat.VERSION)
                    .help("use the same version of Rappel to capture and to rehearse");
        }
    }

    /** Walks the headers itself, because a tar reader would load extended headers of any size into memory. */
    private static Bundle index(Path path, RandomAccessFile file) throws IOException, Failure {
        Map<Blob, Long> offsets = new HashMap<>();
        byte[] header = new byte[BLOCK];
        for (int i = 0; i < BundleFormat.MAX_ENTRIES; i++) {
            file.readFully(header);
            TarArchiveEntry entry = new TarArchiveEntry(header);
            String name = entry.getName();
            long offset = file.getFilePointer();
            if (entry.getSize() > file.length() - offset) {
                throw new EOFException();
            }
            Blob blob = new Blob(name.substring(name.indexOf('/') + 1), entry.getSize());
            if (name.startsWith(BundleFormat.MANIFEST_PREFIX)) {
                Manifest manifest = readManifest(path, offset, blob);
                if (!offsets.keySet().containsAll(manifest.blobs())) {
                    throw new IOException("the manifest refers to missing content");
                }
                return new Bundle(path, offsets, manifest);
            }
            offsets.put(blob, offset);
            file.seek(offset + Math.ceilDiv(blob.size(), BLOCK) * BLOCK);
        }
        throw new IOException("more than " + BundleFormat.MAX_ENTRIES + " entries");
    }

    private static Manifest readManifest(Path path, long offset, Blob blob) throws IOException, Failure {
        if (blob.size() > BundleFormat.MAX_MANIFEST_BYTES) {
            throw new IOException("the manifest is too large");
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        copy(path, offset, blob, json);
        return ManifestJson.read(json.toByteArray(), Manifest.class);
    }

    private static Failure damaged(Path path, Exception e) {
        Throwable cause = e.getCause() instanceof IllegalArgumentException invalid ? invalid : e;
        return Failure.of(Failure.Kind.INVALID, "cannot read the bundle " + path)
                .why(e instanceof EOFException ? "it is truncated" : String.valueOf(cause.getMessage()))
                .help("copy it again, or replace it: rappel rehearse --capture %s -i INVENTORY"
                        .formatted(ShellWords.quote(path.toString())))
                .cause(e);
    }
}
