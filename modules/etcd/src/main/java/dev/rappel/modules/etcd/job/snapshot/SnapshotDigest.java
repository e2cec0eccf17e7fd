package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** Hashes the database of a snapshot: all but the last 32 bytes, which are etcd's own hash. */
final class SnapshotDigest {
    static final int HASH_BYTES = 32;

    private final MessageDigest digest = Sha256.newDigest();

    /** The last bytes, which are hashed only once more have followed. */
    private final ByteBuffer tail = ByteBuffer.allocate(HASH_BYTES);

    private long size;

    /** Consumes the next part of the snapshot. */
    void update(ByteBuffer bytes) {
        int length = bytes.remaining();
        size += length;
        int due = Math.max(0, length - tail.remaining());
        int fromTail = Math.min(due, tail.position());
        int fromInput = due - fromTail;
        digest.update(tail.array(), 0, fromTail);
        digest.update(bytes.slice(bytes.position(), fromInput));
        tail.flip().position(fromTail).compact().put(bytes.position(bytes.position() + fromInput));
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
