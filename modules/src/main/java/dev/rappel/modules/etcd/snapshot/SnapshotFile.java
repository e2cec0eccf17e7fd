package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A snapshot on disk: the database as etcd wrote it, and the SHA-256 of it in the last 32 bytes. A
 * copy of a member's {@code member/snap/db} is the same without the hash.
 *
 * @param size bytes, the hash included
 * @param sha256 of the database, without the hash at its end
 */
public record SnapshotFile(Path file, long size, String sha256) {
    private static final int HASH = 32;
    private static final int SECTOR = 512;

    /**
     * Reads all of a file and checks what it says about itself: its size, the hash at its end, and
     * the two pages in which the database keeps its root and its extent.
     *
     * @throws Failure of kind FAILED that says what is wrong with it
     */
    public static SnapshotFile verified(Path file) throws Failure {
        try {
            long size = Files.size(file);
            if (size % SECTOR != HASH || size < SECTOR) {
                throw broken(
                        file,
                        "its size of " + size + " bytes is not that of a database and its hash");
            }
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] trailer = new byte[HASH];
            try (var in = new RandomAccessFile(file.toFile(), "r")) {
                byte[] part = new byte[1 << 16];
                long left = size - HASH;
                while (left > 0) {
                    int read = in.read(part, 0, (int) Math.min(part.length, left));
                    if (read < 0) {
                        throw new EOFException();
                    }
                    digest.update(part, 0, read);
                    left -= read;
                }
                in.readFully(trailer);
                byte[] hash = digest.digest();
                if (!MessageDigest.isEqual(hash, trailer)) {
                    throw broken(file, "its content does not have the hash at its end");
                }
                var _ = BoltTree.open(source(in), size - HASH);
            }
            return new SnapshotFile(file, size, HexFormat.of().formatHex(trailer));
        } catch (IOException e) {
            throw broken(file, "it cannot be read: " + e.getMessage());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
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
     * Reads what the database holds.
     *
     * @throws Failure of kind FAILED where the file does not open as a database
     */
    public BackendSummary backend() throws Failure {
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            return BackendSummary.read(source(in), size - size % SECTOR);
        } catch (IOException e) {
            throw notDatabase(file, e);
        }
    }

    private static BackendSummary.Source source(RandomAccessFile in) {
        return (offset, length) -> {
            byte[] bytes = new byte[length];
            in.seek(offset);
            in.readFully(bytes);
            return bytes;
        };
    }

    private static Failure notDatabase(Path file, Exception cause) {
        return broken(file, "it does not open as a database: " + cause.getMessage());
    }

    private static Failure broken(Path file, String why) {
        return Failure.of(Failure.Kind.FAILED, "the snapshot " + file + " is not whole")
                .why(why)
                .help("take another one");
    }
}
