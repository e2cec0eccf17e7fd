package dev.rappel.modules.etcd.snapshot;

import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** Hashes the database of a snapshot that passes through: all but the last 32 bytes, which are etcd's own hash. */
final class SnapshotDigest extends OutputStream {
    static final int HASH_BYTES = 32;

    private final OutputStream next;
    private final MessageDigest digest = Sha256.newDigest();

    /** The last bytes, which are hashed only once more have followed. */
    private final ByteBuffer tail = ByteBuffer.allocate(HASH_BYTES);

    private long size;

    SnapshotDigest(OutputStream next) {
        this.next = next;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        next.write(bytes, offset, length);
        size += length;
        int due = Math.max(0, length - tail.remaining());
        int fromTail = Math.min(due, tail.position());
        int fromInput = due - fromTail;
        digest.update(tail.array(), 0, fromTail);
        digest.update(bytes, offset, fromInput);
        tail.flip().position(fromTail).compact().put(bytes, offset + fromInput, length - fromInput);
    }

    long size() {
        return size;
    }

    /** Ends the computation. Returns the hash in hexadecimal if the snapshot ends with the same one. */
    Optional<String> confirmedHash() {
        return MessageDigest.isEqual(digest.digest(), tail.array())
                ? Optional.of(HexFormat.of().formatHex(tail.array()))
                : Optional.empty();
    }
}
