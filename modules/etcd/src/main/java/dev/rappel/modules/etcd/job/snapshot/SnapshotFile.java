package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.BoltTree;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A snapshot file: an etcd database followed by its 32-byte SHA-256. A copy of a member's {@code
 * member/snap/db} has the same format without the hash.
 *
 * @param size the file size in bytes, including the hash
 * @param sha256 the hash of the database part
 */
public record SnapshotFile(Path file, long size, String sha256) {
    private static final int HASH = SnapshotDigest.HASH_BYTES;
    private static final int SECTOR = 512;
    private static final int BUFFER_BYTES = 64 << 10;

    /**
     * Verifies a snapshot's size, trailing hash and meta pages, reading the whole file.
     *
     * @throws Failure of kind FAILED if the file is corrupt
     */
    public static SnapshotFile verified(Path file) throws Failure {
        SnapshotDigest digest = new SnapshotDigest();
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(ByteBuffer.wrap(buffer, 0, count));
            }
        } catch (IOException e) {
            throw broken(file, "it cannot be read: " + e.getMessage());
        }
        return verified(file, digest);
    }

    /** Like {@link #verified(Path)}, for a file whose content has already passed through the digest. */
    static SnapshotFile verified(Path file, SnapshotDigest digest) throws Failure {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            long size = in.length();
            if (size % SECTOR != HASH || size < SECTOR) {
                throw broken(file, "its size of " + size + " bytes is not valid for a database followed by a hash");
            }
            String hash = digest.confirmedHash()
                    .filter(_ -> digest.size() == size)
                    .orElseThrow(() -> broken(file, "its content does not match its trailing hash"));
            var _ = BoltTree.open(source(in), size - HASH);
            return new SnapshotFile(file, size, hash);
        } catch (IOException e) {
            throw broken(file, "it cannot be read: " + e.getMessage());
        }
    }

    /**
     * Like {@link #verified}, but also accepts a database without a hash if all its pages parse.
     */
    static SnapshotFile verifiedOrDatabase(Path file) throws Failure {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            long size = in.length();
            if (size == 0 || size % SECTOR != 0) {
                return verified(file);
            }
            BoltTree.open(source(in), size).verify();
            return new SnapshotFile(file, size, Sha256.of(file));
        } catch (IOException | IndexOutOfBoundsException e) {
            throw notDatabase(file, e);
        }
    }

    /** Whether the file ends with the hash that {@code etcdutl snapshot restore} expects. */
    boolean hasHash() {
        return size % SECTOR == HASH;
    }

    /**
     * Reads the cluster metadata from the database.
     *
     * @throws Failure of kind FAILED if the file is not a valid database
     */
    public BackendSummary backend() throws Failure {
        return read(BackendSummary::read);
    }

    <T> T read(HostDatabase.Decoder<T> decoder) throws Failure {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            return decoder.read(source(in), size - size % SECTOR);
        } catch (IOException e) {
            throw notDatabase(file, e);
        }
    }

    static BackendSummary.Source source(RandomAccessFile in) {
        return (offset, length) -> {
            byte[] bytes = new byte[length];
            in.seek(offset);
            in.readFully(bytes);
            return bytes;
        };
    }

    private static Failure notDatabase(Path file, Exception cause) {
        return broken(file, "it is not a valid database: " + cause.getMessage());
    }

    private static Failure broken(Path file, String why) {
        return Failure.of(Failure.Kind.FAILED, "the snapshot " + file + " is corrupt")
                .why(why)
                .help("use another snapshot or another copy of this one; if the cluster serves, take a new one");
    }
}
